package io.clusterboot.internal.stores.kubernetes;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

/**
 * {@link LeaseStore} that keeps each lease in a Kubernetes Lease. Its number of
 * transitions is the fencing token. The API server has no clock for leases, so a lease
 * has expired when this node has seen the same version for its whole duration, as in
 * client-go.
 */
public final class KubernetesLeaseStore implements LeaseStore {

	private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases";

	private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
		.withZone(ZoneOffset.UTC);

	private static final int MAX_ATTEMPTS = 3;

	private final KubernetesApi api;

	private final LongSupplier nanoTime;

	/** The last version of each lease that this node has read. */
	private final Map<String, Lease> known = new ConcurrentHashMap<>();

	/**
	 * The last grant of each lease to this node. A Lease that is deleted forgets its
	 * token.
	 */
	private final Map<String, Grant> grants = new ConcurrentHashMap<>();

	public KubernetesLeaseStore(KubernetesApi api, LongSupplier nanoTime) {
		this.api = api;
		this.nanoTime = nanoTime;
	}

	@Override
	public OptionalLong acquire(String name, NodeId owner, Duration validity) {
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			Lease lease = read(name);
			boolean renews = lease != null && lease.holder.equals(owner.toString());
			if (lease != null && !renews && !lease.holder.isEmpty()
					&& this.nanoTime.getAsLong() - lease.expiresAt < 0) {
				return OptionalLong.empty();
			}
			Grant last = this.grants.get(name);
			long token = Math.max((lease != null) ? lease.token : 0, (last != null) ? last.token : 0)
					+ (renews ? 0 : 1);
			if (write(name, lease,
					Map.of("holderIdentity", owner.toString(), "leaseTransitions", token, "leaseDurationSeconds",
							validity.plusMillis(999).toSeconds(), "renewTime", MICRO_TIME.format(Instant.now())))) {
				this.grants.put(name, new Grant(owner.toString(), token));
				return OptionalLong.of(token);
			}
		}
		return OptionalLong.empty();
	}

	@Override
	public void release(String name, long token) {
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			Lease lease = read(name);
			if (lease == null || lease.token != token || !new Grant(lease.holder, token).equals(this.grants.get(name))
					|| write(name, lease, Map.of("holderIdentity", ""))) {
				return;
			}
		}
		throw new IllegalStateException("the Lease " + objectName(name) + " changes too often to be released");
	}

	/** Logs a warning if a lease cannot be read. */
	public void check(String name) {
		try {
			read(name);
		}
		catch (RuntimeException ex) {
			Loggers.MEMBERSHIP.warn("The witness in Kubernetes does not work: {}. The cluster may have no leader",
					ex.getMessage());
		}
	}

	private @Nullable Lease read(String name) {
		Map<String, Object> object = this.api.send("GET", LEASES + "/" + objectName(name), null,
				KubernetesApi.NOT_FOUND);
		if (object == null) {
			return null;
		}
		Lease lease = new Lease(String.valueOf(KubernetesApi.field(object, "metadata", "resourceVersion")),
				Objects.toString(KubernetesApi.field(object, "spec", "holderIdentity"), ""),
				number(object, "leaseTransitions"),
				this.nanoTime.getAsLong() + TimeUnit.SECONDS.toNanos(number(object, "leaseDurationSeconds")));
		return this.known.merge(name, lease, (before, now) -> before.version.equals(now.version) ? before : now);
	}

	private static long number(Object lease, String name) {
		return (KubernetesApi.field(lease, "spec", name) instanceof Number number) ? number.longValue() : 0;
	}

	/** Returns false if another request has changed the lease since it was read. */
	private boolean write(String name, @Nullable Lease before, Map<String, Object> spec) {
		if (before == null) {
			return this.api.send("POST", LEASES, Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease",
					"metadata", Map.of("name", objectName(name)), "spec", spec), KubernetesApi.CONFLICT) != null;
		}
		return this.api.send("PATCH", LEASES + "/" + objectName(name),
				Map.of("metadata", Map.of("resourceVersion", before.version), "spec", spec),
				KubernetesApi.CONFLICT) != null;
	}

	/** A name that Kubernetes does not allow is replaced by its hash. */
	private static String objectName(String name) {
		return "clusterboot-" + (name.matches("[a-z0-9-]{0,62}[a-z0-9]") ? name
				: UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
	}

	private record Lease(String version, String holder, long token, long expiresAt) {
	}

	private record Grant(String holder, long token) {
	}

}
