package io.clusterboot.internal.stores.kubernetes;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.lease.LeaseStoreContract;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * The contract of all stores for {@link KubernetesLeaseStore}, and its way of expiry.
 */
abstract class KubernetesLeaseContract extends LeaseStoreContract {

	static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/{namespace}/leases";

	private static final String LEASE = LEASES + "/clusterboot-" + NAME;

	private static final DateTimeFormatter MICRO_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSSX");

	private final AtomicLong now = new AtomicLong();

	/** Returns a client with the permissions of the chart. */
	abstract KubernetesApi api();

	/** Returns a client that may also delete. */
	abstract KubernetesApi administrator();

	/** Returns the directory of the service account. */
	abstract Path account();

	@Override
	protected DeputyLeaseStore newStore() {
		return new KubernetesLeaseStore(api(), this.now::get);
	}

	@Override
	protected DeputyLeaseStore storeWithoutServer() {
		return new KubernetesLeaseStore(
				new KubernetesApi(URI.create("http://127.0.0.1:1"), true, null, account().toString()), this.now::get);
	}

	@Override
	protected LeaseStore releasedStore() {
		return new ReleasedStore();
	}

	@Override
	protected void reset() {
		administrator().send("DELETE", LEASES, null);
	}

	@Override
	protected void deleteLease() {
		reset();
	}

	@Override
	protected void raiseFormat() {
		annotate("clusterboot.io/format", "2");
	}

	@Override
	protected void letTimePass(Duration time) {
		this.now.addAndGet(time.toNanos());
	}

	private void annotate(String key, String value) {
		api().send("PATCH", LEASE, Map.of("metadata", Map.of("annotations", Map.of(key, value))));
	}

	@Test
	void aNewNodeWatchesForTheWholeTimeWhateverTheRenewTimeIs() {
		create();
		api().send("PATCH", LEASE, Map.of("spec", Map.of("renewTime", "2001-01-01T00:00:00.000000Z")));
		letTimePass(LONG.multipliedBy(2));
		assertLeft(newStore().read(NAME).orElseThrow(), LONG, LONG);
	}

	@Test
	void anAnnotationOfAnotherToolKeepsTheEntry() {
		long token = create();
		annotate("example.com/backup", "done");
		assertThat(read().deputies()).hasSize(2);
		assertThat(this.store.renew(NAME, token, entry(A, 2))).isTrue();
		assertThat(String.valueOf(api().send("GET", LEASE, null))).contains("example.com/backup=done");
	}

	@Test
	void aDamagedAnnotationFails() {
		create();
		annotate("clusterboot.io/token-bound", "many");
		assertThatIllegalStateException().isThrownBy(this::read).withMessageContaining("token-bound");
	}

	@Test
	void aRenewalBetweenReadingAndWritingKeepsTheLease() {
		long token = create();
		String revision = read().revision();
		DeputyLeaseStore other = interruptedBy(() -> this.store.renew(NAME, token, entry(A, 2)));
		assertThat(other.take(NAME, revision, entry(B, 2))).isEmpty();
	}

	@Test
	void aRenewalSucceedsIfAnEarlierOneArrivesBetweenReadingAndWriting() {
		long token = create();
		DeputyLeaseStore leader = interruptedBy(() -> this.store.renew(NAME, token, entry(A, 2)));
		assertThat(leader.renew(NAME, token, entry(A, 3))).isTrue();
		assertThat(read().version()).isEqualTo(3);
	}

	/** The second look of a store at the clock follows its first answer. */
	private DeputyLeaseStore interruptedBy(Runnable request) {
		AtomicLong looks = new AtomicLong();
		return new KubernetesLeaseStore(api(), () -> {
			if (looks.incrementAndGet() == 2) {
				request.run();
			}
			return 0;
		});
	}

	/** Writes what the released build writes: only fields of the spec. */
	private final class ReleasedStore implements LeaseStore {

		private Object version = "";

		private long since;

		@Override
		public OptionalLong acquire(String name, NodeId owner, Duration validity) {
			Map<String, Object> lease = api().send("GET", LEASE, null, KubernetesApi.NOT_FOUND);
			if (lease == null) {
				api().send("POST", LEASES, Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata",
						Map.of("name", "clusterboot-" + NAME), "spec", spec(owner, 1, validity)));
				return OptionalLong.of(1);
			}
			Object holder = KubernetesApi.field(lease, "spec", "holderIdentity");
			boolean renews = holder.equals(owner.toString());
			if (!renews && !holder.equals("") && !hasExpired(lease)) {
				return OptionalLong.empty();
			}
			long token = number(lease, "leaseTransitions") + (renews ? 0 : 1);
			api().send("PATCH", LEASE, Map.of("spec", spec(owner, token, validity)));
			return OptionalLong.of(token);
		}

		private boolean hasExpired(Map<String, Object> lease) {
			Object version = KubernetesApi.field(lease, "metadata", "resourceVersion");
			long now = KubernetesLeaseContract.this.now.get();
			if (!version.equals(this.version)) {
				this.version = version;
				this.since = now;
			}
			return Duration.ofNanos(now - this.since).toSeconds() >= number(lease, "leaseDurationSeconds");
		}

		private long number(Map<String, Object> lease, String name) {
			return ((Number) KubernetesApi.field(lease, "spec", name)).longValue();
		}

		private Map<String, Object> spec(NodeId owner, long token, Duration validity) {
			return Map.of("holderIdentity", owner.toString(), "leaseTransitions", token, "leaseDurationSeconds",
					validity.toSeconds(), "renewTime", Instant.now().atZone(ZoneOffset.UTC).format(MICRO_TIME));
		}

		@Override
		public void release(String name, long token) {
			api().send("PATCH", LEASE, Map.of("spec", Map.of("holderIdentity", "")));
		}

	}

}
