package io.clusterboot.internal.stores.kubernetes;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.stores.lease.AbstractLeaseStore;
import io.clusterboot.internal.stores.lease.Addition;
import io.clusterboot.internal.stores.lease.Lease;
import io.clusterboot.internal.stores.lease.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a lease in a Kubernetes Lease, and its addition in the annotations of that
 * object. The number of transitions is the token. The API server has no clock for leases,
 * so an expiry has passed when this node has seen the same version for that long, as in
 * client-go.
 */
public final class KubernetesLeaseStore extends AbstractLeaseStore {

	static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases";

	private static final String PREFIX = "clusterboot.io/";

	private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
		.withZone(ZoneOffset.UTC);

	final KubernetesApi api;

	private final LongSupplier nanoTime;

	/** The last version of each lease that this node has read or written. */
	private final Map<String, Sighting> sightings = new ConcurrentHashMap<>();

	/** The last write of each lease with an addition. */
	private final Map<String, Written> writes = new ConcurrentHashMap<>();

	public KubernetesLeaseStore(KubernetesApi api, LongSupplier nanoTime) {
		this.api = api;
		this.nanoTime = nanoTime;
	}

	/** Logs a warning if a lease cannot be read. */
	public void check(String name) {
		try {
			read(name);
		}
		catch (RuntimeException ex) {
			Loggers.MEMBERSHIP.warn("The witness in Kubernetes does not work: {}. The cluster may have no leader. "
					+ "Check that the API is reachable, and that the service account may create, get and patch "
					+ "leases in coordination.k8s.io", Printable.clause(ex.getMessage()));
		}
	}

	/** Expects the version of its last write, as client-go does. */
	@Override
	protected boolean renewUnread(String name, Lease lease, Addition addition) {
		Written last = this.writes.remove(name);
		return last != null && last.lease().holder().equals(lease.holder()) && last.lease().token() == lease.token()
				&& last.addition().version() < addition.version() && write(name, last.version(), lease, addition);
	}

	@Override
	protected Snapshot load(String name, boolean withAddition) {
		long sent = this.nanoTime.getAsLong();
		Map<String, Object> object = this.api.send("GET", LEASES + "/" + objectName(name), null,
				KubernetesApi.NOT_FOUND);
		if (object == null) {
			return new Snapshot(null, (lease, addition) -> write(name, null, lease, addition));
		}
		Sighting sighting = see(name, object);
		// Only the time between the first answer and this request is certain.
		Duration age = Duration.ofNanos(Math.max(0, sent - sighting.since()));
		Lease found = new Lease(text(object, "holderIdentity"), number(object, "leaseTransitions"),
				Duration.ofSeconds(number(object, "leaseDurationSeconds")).minus(age));
		return new Snapshot(
				new Snapshot.Content(sighting.version(), found,
						withAddition ? addition(name, object, found, age) : Addition.outdated(0, 0, found)),
				(lease, addition) -> write(name, sighting.version(), lease, addition));
	}

	private Sighting see(String name, Map<String, Object> object) {
		Sighting sighting = new Sighting(String.valueOf(KubernetesApi.field(object, "metadata", "resourceVersion")),
				this.nanoTime.getAsLong());
		return this.sightings.merge(name, sighting,
				(before, now) -> before.version().equals(now.version()) ? before : now);
	}

	private static Addition addition(String name, Map<String, Object> object, Lease lease, Duration age) {
		if (!(KubernetesApi.field(object, "metadata", "annotations") instanceof Map<?, ?> annotations)
				|| !annotations.containsKey(PREFIX + "format")) {
			return Addition.outdated(0, 0, lease);
		}
		Addition.requireKnownFormat(annotatedNumber(annotations, "format"), "The Lease " + objectName(name));
		long version = annotatedNumber(annotations, "version");
		long bound = annotatedNumber(annotations, "token-bound");
		if (!annotation(annotations, "for").equals(stamp(lease, text(object, "renewTime")))) {
			return Addition.outdated(version, bound, lease);
		}
		return new Addition(version, annotation(annotations, "deputies"),
				Duration.ofMillis(annotatedNumber(annotations, "short-lease-ms")).minus(age), bound,
				Boolean.parseBoolean(annotation(annotations, "keys-free")));
	}

	/**
	 * Identifies the state of the spec that an addition belongs to. The time is only a
	 * text that each renewal changes.
	 */
	private static String stamp(Lease lease, String renewTime) {
		return lease.token() + "," + renewTime + "," + lease.holder();
	}

	private boolean write(String name, @Nullable String version, Lease lease, @Nullable Addition addition) {
		String renewTime = MICRO_TIME.format(Instant.now());
		Map<String, Object> spec = Map.of("holderIdentity", lease.holder(), "leaseTransitions", lease.token(),
				"leaseDurationSeconds", Math.max(1, lease.left().plusNanos(999_999_999).toSeconds()), "renewTime",
				renewTime);
		Map<String, Object> metadata = new HashMap<>(
				(version != null) ? Map.of("resourceVersion", version) : Map.of("name", objectName(name)));
		if (addition != null) {
			metadata.put("annotations", annotations(addition, stamp(lease, renewTime)));
		}
		Map<String, Object> written = (version != null)
				? this.api.send("PATCH", LEASES + "/" + objectName(name), Map.of("metadata", metadata, "spec", spec),
						KubernetesApi.CONFLICT, KubernetesApi.NOT_FOUND)
				: this.api.send("POST", LEASES, Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease",
						"metadata", metadata, "spec", spec), KubernetesApi.CONFLICT);
		if (written == null) {
			return false;
		}
		Sighting sighting = see(name, written);
		if (addition != null) {
			this.writes.put(name, new Written(sighting.version(), lease, addition));
		}
		return true;
	}

	private static Map<String, String> annotations(Addition addition, String stamp) {
		Map<String, String> annotations = new HashMap<>();
		Map.of("format", Addition.FORMAT, "for", stamp, "version", addition.version(), "deputies", addition.deputies(),
				"short-lease-ms", addition.shortLeft().plusNanos(999_999).toMillis(), "token-bound",
				addition.tokenBound(), "keys-free", addition.keysFree())
			.forEach((key, value) -> annotations.put(PREFIX + key, value.toString()));
		return annotations;
	}

	private static String annotation(Map<?, ?> annotations, String key) {
		return Objects.toString(annotations.get(PREFIX + key), "");
	}

	private static long annotatedNumber(Map<?, ?> annotations, String key) {
		try {
			return Long.parseLong(annotation(annotations, key));
		}
		catch (NumberFormatException ex) {
			throw new IllegalStateException("the annotation " + PREFIX + key + " of the Lease is not a number", ex);
		}
	}

	private static String text(Object lease, String name) {
		return Objects.toString(KubernetesApi.field(lease, "spec", name), "");
	}

	private static long number(Object lease, String name) {
		return (KubernetesApi.field(lease, "spec", name) instanceof Number number) ? number.longValue() : 0;
	}

	/** A name that Kubernetes does not allow is replaced by its hash. */
	static String objectName(String name) {
		return "clusterboot-" + (name.matches("[a-z0-9-]{0,62}[a-z0-9]") ? name
				: UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
	}

	private record Written(String version, Lease lease, Addition addition) {
	}

	/** A version of a Lease, and when this node has first received it. */
	private record Sighting(String version, long since) {
	}

}
