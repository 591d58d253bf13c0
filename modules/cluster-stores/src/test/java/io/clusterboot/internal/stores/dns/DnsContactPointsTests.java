package io.clusterboot.internal.stores.dns;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link DnsContactPoints} with a real name server.
 */
class DnsContactPointsTests {

	@AutoClose
	private final NameServer names = new NameServer();

	@Test
	@Tag("slow")
	void srvRecordsProvideThePorts() throws Exception {
		this.names.serve("--srv-host=_cluster._tcp.shop.test,a.test,7001",
				"--srv-host=_cluster._tcp.shop.test,b.test,7002", "--host-record=a.test,127.0.0.2",
				"--host-record=b.test,::1");
		DnsContactPoints provider = new DnsContactPoints("_cluster._tcp.shop.test", this.names.address(), () -> 0);
		await().ignoreExceptions()
			.untilAsserted(() -> assertThat(provider.findContactPoints()).map(NodeAddress::toString)
				.containsExactlyInAnyOrder("127.0.0.2:7001", "[::1]:7002"));
	}

}
