package io.clusterboot.spring.autoconfigure.contactpoints;

import java.time.Duration;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.ContactPointProvider;
import io.clusterboot.LeaseStore;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.runtime.InMemoryLeaseStore;
import io.clusterboot.internal.stores.dns.NameServer;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests contact points with dnsmasq as the name server.
 */
class ContactPointAutoConfigurationTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final LeaseStore witness = new InMemoryLeaseStore();

	@AutoClose
	private final NameServer names = new NameServer();

	private final int port = TestSocketUtils.findAvailableTcpPort();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ContactPointAutoConfiguration.class))
		.withBean(LeaseStore.class, () -> this.witness)
		.withPropertyValues("clusterboot.port=" + this.port, "clusterboot.quorum.mode=witness",
				"clusterboot.formation-timeout=200ms", "clusterboot.contact-points.dns-name=shop.test",
				"clusterboot.contact-points.dns-server=" + this.names.address());

	@Test
	@Tag("slow")
	void aNodeWaitsForItsNameAndOthersJoinItWhenTheAnswerChanges() throws Exception {
		this.names.serve();
		node(2).run((first) -> {
			Cluster cluster = first.getBean(Cluster.class);
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(cluster.state().blockedBy()).singleElement()
					.asString()
					.startsWith("DNS name shop.test: the name is unknown"));
			this.names.serve("--host-record=shop.test,127.0.0.2");
			await().atMost(TIMEOUT).until(cluster::isLeader);
			assertThat(cluster.state().group().voters()).isEmpty();
			node(3).run((second) -> {
				awaitUp(cluster, 2);
				first.close();
				this.names.serve("--host-record=shop.test,127.0.0.3", "--host-record=shop.test,127.0.0.4");
				node(4).run((third) -> awaitUp(third.getBean(Cluster.class), 2));
			});
		});
	}

	@Test
	@Tag("slow")
	void twoClustersMergeWhenTheirNodesAppearInTheAnswer() throws Exception {
		this.names.serve("--host-record=shop.test,127.0.0.9");
		node(2).run((first) -> node(3).run((second) -> {
			List<Cluster> both = List.of(first.getBean(Cluster.class), second.getBean(Cluster.class));
			await().atMost(TIMEOUT)
				.until(() -> both.stream().allMatch((cluster) -> cluster.state().members().size() == 1)
						&& both.stream().anyMatch(Cluster::isLeader));
			assertThat(both).filteredOn(Cluster::isLeader).hasSize(1);
			this.names.serve("--host-record=shop.test,127.0.0.2", "--host-record=shop.test,127.0.0.3");
			both.forEach((cluster) -> awaitUp(cluster, 2));
		}));
	}

	@Test
	@Tag("slow")
	void aBeanProvidesContactPointsWhileTheNameServerIsAway() {
		this.runner.withBean(ContactPointProvider.class, () -> () -> List.of(new NodeAddress("localhost", this.port)))
			.run((context) -> awaitUp(context.getBean(Cluster.class), 1));
	}

	@Test
	void contactPointsWithoutAVoterPreventTheStart() {
		this.runner.withPropertyValues("clusterboot.quorum.mode=seeds")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("needs seed nodes or a witness"));
	}

	@Test
	void contactPointsCanBeDisabled() {
		this.runner.withPropertyValues("clusterboot.contact-points.enabled=false")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).contactPoints()).isEmpty());
	}

	private ApplicationContextRunner node(int number) {
		return this.runner.withPropertyValues("clusterboot.host=127.0.0." + number);
	}

	private static void awaitUp(Cluster cluster, int members) {
		await().atMost(Patience.LIMIT)
			.untilAsserted(() -> assertThat(cluster.state().members()).hasSize(members)
				.extracting(Member::status)
				.containsOnly(MemberStatus.UP));
	}

}
