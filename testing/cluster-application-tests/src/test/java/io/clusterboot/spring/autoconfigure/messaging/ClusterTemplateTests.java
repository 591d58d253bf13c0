package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterTemplate} and its targets.
 */
class ClusterTemplateTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner node = TwoNodes.runner().withUserConfiguration(Stock.class);

	@Test
	void gatherCollectsTheAnswersOfAllMembers() {
		TwoNodes.run(this.node, this.node, (one, two) -> {
			ClusterTemplate cluster = one.getBean(ClusterTemplate.class);
			NodeId first = one.getBean(Cluster.class).self();
			NodeId second = two.getBean(Cluster.class).self();
			assertThat(cluster.allMembers().gather("stock", "ACME", String.class)).succeedsWithin(TIMEOUT)
				.satisfies((all) -> assertThat(all.answers()).hasSize(2)
					.containsEntry(first, "ACME of " + first)
					.containsEntry(second, "ACME of " + second));
			assertThat(cluster.allMembers().gather("stock", "", String.class)).succeedsWithin(TIMEOUT)
				.satisfies((all) -> assertThat(all.failures()).containsOnlyKeys(first, second));
		});
	}

	@Test
	void aFirstMessageAfterTheContextHasClosedFailsAtOnce() {
		this.node.run((context) -> {
			ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
			context.close();
			assertThat(List.of(cluster.anyMember("pricing").ask("stock", "ACME", String.class),
					cluster.anyMember().send("other", "ACME"), cluster.allMembers().gather("stock", "", String.class)))
				.allSatisfy((result) -> assertThat(result).failsWithin(Duration.ZERO)
					.withThrowableThat()
					.havingCause()
					.isInstanceOfSatisfying(UndeliveredException.class, (failure) -> {
						assertThat(failure.reason()).isEqualTo(Reason.STOPPED);
						assertThat(failure.mayBeHandled()).isFalse();
					}));
		});
	}

	@Test
	void askAndWaitThrowsTheFailureOfTheAsk() {
		this.node.run((context) -> {
			ClusterTemplate cluster = context.getBean(ClusterTemplate.class);
			assertThat(cluster.anyMember().askAndWait("stock", "ACME", String.class)).startsWith("ACME of ");
			assertThatExceptionOfType(HandlerFailedException.class)
				.isThrownBy(() -> cluster.anyMember().askAndWait("stock", "", String.class))
				.withMessageEndingWith("no symbol");
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> cluster.member(new NodeAddress("nowhere", 1)).askAndWait("stock", "", String.class))
				.satisfies((failure) -> assertThat(failure.reason()).isEqualTo(Reason.NO_SUCH_MEMBER));
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> cluster.anyMember("pricing")
					.withTimeout(Duration.ofMillis(10))
					.askAndWait("stock", "", String.class))
				.satisfies((failure) -> assertThat(failure.reason()).isEqualTo(Reason.NO_ROUTEE));
		});
	}

	@Configuration(proxyBeanMethods = false)
	static class Stock {

		private final Cluster cluster;

		Stock(Cluster cluster) {
			this.cluster = cluster;
		}

		@ClusterListener("stock")
		String stock(String symbol) {
			if (symbol.isEmpty()) {
				throw new IllegalArgumentException("no symbol");
			}
			return symbol + " of " + this.cluster.self();
		}

	}

}
