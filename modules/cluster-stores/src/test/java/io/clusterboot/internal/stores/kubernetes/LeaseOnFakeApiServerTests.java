package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KubernetesLeaseStore} with the {@link FakeApiServer}, which thereby
 * shows that it behaves like the real one.
 */
class LeaseOnFakeApiServerTests extends KubernetesLeaseContract {

	private Path account;

	private FakeApiServer server;

	private KubernetesApi api;

	@BeforeAll
	void startServer(@TempDir Path account) throws IOException {
		this.account = account;
		this.server = new FakeApiServer(account);
		this.api = this.server.patientClient(true, account);
	}

	@AfterAll
	void stopServer() {
		this.server.close();
	}

	@Test
	void aRenewalTakesOneRequest() {
		long token = create();
		int before = this.server.leaseRequests();
		assertThat(this.store.renew(NAME, token, entry(A, 2))).isTrue();
		assertThat(this.store.renew(NAME, token, entry(A, 3))).isTrue();
		assertThat(this.server.leaseRequests() - before).isEqualTo(2);
	}

	@Override
	KubernetesApi api() {
		return this.api;
	}

	@Override
	KubernetesApi administrator() {
		return this.api;
	}

	@Override
	Path account() {
		return this.account;
	}

}
