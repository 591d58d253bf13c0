package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterRouter;
import io.clusterboot.spring.ClusterRouterFactory;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterRouter} beans.
 */
class ClusterRouterTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner node = TwoNodes.runner()
		.withPropertyValues("clusterboot.roles=pricing")
		.withUserConfiguration(WhoAmI.class);

	@Test
	void createsABeanForEachConfiguredRouter() {
		ApplicationContextRunner first = this.node.withPropertyValues("clusterboot.routers.who.role=pricing",
				"clusterboot.routers.remote.handler=who", "clusterboot.routers.remote.strategy=consistent-hash",
				"clusterboot.routers.remote.locality=remote");
		TwoNodes.run(first, this.node, (one, two) -> {
			ClusterRouter both = one.getBean("who", ClusterRouter.class);
			Set<String> answers = new HashSet<>();
			for (int i = 0; i < 4; i++) {
				answers.add(both.ask("x", String.class).get());
			}
			String self = one.getBean(Cluster.class).self().address().toString();
			String other = two.getBean(Cluster.class).self().address().toString();
			assertThat(answers).containsExactlyInAnyOrder(self, other);
			ClusterRouter remote = one.getBean("remote", ClusterRouter.class);
			assertThat(remote.getSettings().strategy()).isEqualTo(RoutingStrategy.CONSISTENT_HASH);
			assertThat(remote.getRoutees()).extracting(Member::id).containsExactly(two.getBean(Cluster.class).self());
			assertThat(remote.withKey("key").ask("x", String.class)).succeedsWithin(TIMEOUT).isEqualTo(other);
		});
	}

	@Test
	void workersOfAPoolRunOnAllMembersWithTheRole() {
		ApplicationContextRunner pool = this.node
			.withPropertyValues("clusterboot.routers.quotes.role=pricing",
					"clusterboot.routers.quotes.pool.max-total=4", "clusterboot.routers.quotes.pool.max-per-node=2")
			.withUserConfiguration(Workers.class);
		TwoNodes.run(pool, pool, (one, two) -> {
			ClusterRouter quotes = one.getBean("quotes", ClusterRouter.class);
			Set<String> answers = new HashSet<>();
			for (int i = 0; i < 8; i++) {
				answers.add(quotes.ask("x", String.class).get());
			}
			assertThat(answers).hasSize(4);
			assertThat(one.getBean(WorkerPool.class).workers()).hasSize(2);
			assertThat(two.getBean(WorkerPool.class).workers()).hasSize(2);
			String self = one.getBean(Cluster.class).self().address().toString();
			assertThat(answers.stream().filter((answer) -> answer.endsWith(self))).hasSize(2);
		});
	}

	@Test
	void poolRequiresTheTotalNumberOfWorkers() {
		this.node.withPropertyValues("clusterboot.routers.quotes.pool.max-per-node=2")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageStartingWith("clusterboot.routers.quotes.pool.max-total"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void routerCanSendToThisNodeOnly() {
		ApplicationContextRunner first = this.node.withPropertyValues("clusterboot.routers.who.locality=local");
		TwoNodes.run(first, this.node,
				(one, two) -> assertThat(one.getBean("who", ClusterRouter.class).getRoutees()).extracting(Member::id)
					.containsExactly(one.getBean(Cluster.class).self()));
	}

	@Test
	void routerCanBeCreatedByTheApplication() {
		this.node.withUserConfiguration(OwnRouter.class)
			.run((context) -> assertThat(context.getBean("own", ClusterRouter.class).ask("x", String.class))
				.succeedsWithin(TIMEOUT)
				.isEqualTo(context.getBean(Cluster.class).self().address().toString()));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void messageWaitsForTheFirstMember() {
		ApplicationContextRunner first = TwoNodes.runner()
			.withPropertyValues("clusterboot.routers.who.role=pricing", "clusterboot.routers.who.await-members=1m");
		first.run((one) -> {
			CompletableFuture<String> answer = one.getBean("who", ClusterRouter.class).ask("x", String.class);
			assertThat(answer).isNotDone();
			Cluster cluster = one.getBean(Cluster.class);
			TwoNodes.await("the node is a member", () -> cluster.state().selfMember().isPresent());
			this.node.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address())
				.run((two) -> assertThat(answer).succeedsWithin(Patience.LIMIT)
					.isEqualTo(two.getBean(Cluster.class).self().address().toString()));
		});
	}

	@Test
	void failsIfARouterHasTheNameOfAnotherBean() {
		this.node.withBean("quotes", String.class, () -> "other")
			.withPropertyValues("clusterboot.routers.quotes.role=pricing")
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContaining("rename one of them"));
	}

	@Test
	void failsIfAValueIsOutOfRange() {
		this.node.withPropertyValues("clusterboot.routers.quotes.retries=99")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.satisfies((failure) -> assertThat(((InvalidSettingException) failure).property())
					.isEqualTo("clusterboot.routers.quotes.retries")));
	}

	@Configuration(proxyBeanMethods = false)
	static class WhoAmI {

		private final Cluster cluster;

		WhoAmI(Cluster cluster) {
			this.cluster = cluster;
		}

		@ClusterListener("who")
		String who(String question, NodeId asker) {
			return this.cluster.self().address().toString();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Workers {

		@Bean
		WorkerPool workers(ClusterRouterFactory routers, Cluster cluster) {
			return routers.createPool("quotes", (number) -> (message) -> number + " at " + cluster.self().address(),
					String.class);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnRouter {

		@Bean
		ClusterRouter own(ClusterRouterFactory routers) {
			return routers.create(RouterSettings.builder("own", RoutingStrategy.RANDOM, "who").role("pricing").build());
		}

	}

}
