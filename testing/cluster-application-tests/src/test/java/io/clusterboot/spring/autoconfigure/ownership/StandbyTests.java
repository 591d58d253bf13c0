package io.clusterboot.spring.autoconfigure.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpoint;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.shedlock.ClusterShedLockAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static io.clusterboot.spring.autoconfigure.ownership.GuardedApplication.LOCAL;
import static io.clusterboot.spring.autoconfigure.ownership.GuardedApplication.OWNED;
import static io.clusterboot.spring.autoconfigure.ownership.GuardedApplication.journal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for members on standby. */
class StandbyTests {

	private final Deque<ConfigurableApplicationContext> members = new ArrayDeque<>();

	@AfterEach
	void stopMembers() {
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void theOnlyMemberReportsItsStandbyUntilThePropertyChanges() throws Exception {
		ConfigurableApplicationContext member = start("clusterboot.standby=true");
		await().untilAsserted(() -> assertThat(problems(member)).containsExactly(Problem.Type.ONLY_STANDBY));
		try (ClusterLock lock = member.getBean(ClusterLocks.class).tryAcquire("stock", Patience.LIMIT)) {
			assertThat(lock).isNotNull();
		}
		journal(member).awaitMore(LOCAL);
		assertThat(journal(member).entries()).doesNotContain(OWNED);
		assertThat(runsShedLockJob(member)).isFalse();
		TestPropertyValues.of("clusterboot.standby=false").applyTo(member);
		member.publishEvent(new EnvironmentChangeEvent(Set.of("clusterboot.standby")));
		journal(member).awaitMore(OWNED);
		assertThat(runsShedLockJob(member)).isTrue();
		assertThat(problems(member)).isEmpty();
		command(member, "standby", member);
		member.publishEvent(new EnvironmentChangeEvent(Set.of("other")));
		assertThat(cluster(member).state().members()).singleElement().matches(Member::isStandby);
	}

	@Test
	void aValueThatIsNoBooleanFailsTheStart() {
		GuardedApplication.runner()
			.withPropertyValues("clusterboot.standby=green")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("clusterboot.standby"));
	}

	@Test
	@Tag("slow")
	void workFollowsASwitchAndARollback() {
		ApplicationContext blue = start();
		ApplicationContext green = start("clusterboot.standby=true", "clusterboot.seed-nodes=" + address(blue));
		awaitTwoUp();
		assertHostsAll(blue);
		assertThat(journal(green).entries()).doesNotContain(OWNED);
		assertThat(blue.getBean(ClusterTemplate.class).allMembers().gather("host", "", String.class).join().answers())
			.hasSize(2);
		command(blue, "activate", green);
		rejoin(green, blue);
		command(blue, "standby", blue);
		assertHostsAll(green);
		command(green, "activate", blue);
		command(green, "standby", green);
		rejoin(green, blue);
		assertHostsAll(blue);
	}

	private void rejoin(ApplicationContext member, ApplicationContext leader) {
		Member before = cluster(member).state().selfMember().orElseThrow();
		cluster(leader).down(before.address()).join();
		await().until(() -> !cluster(member).self().equals(before.id()));
		awaitTwoUp();
		assertThat(cluster(leader).state().member(before.address()).map(Member::isStandby))
			.contains(before.isStandby());
	}

	private void awaitTwoUp() {
		for (ApplicationContext member : this.members) {
			await().atMost(Patience.LIMIT)
				.untilAsserted(() -> assertThat(cluster(member).state().members()).extracting(Member::status)
					.containsExactly(MemberStatus.UP, MemberStatus.UP));
		}
	}

	/** A call that fails during the hand-over fails the test. */
	private void assertHostsAll(ApplicationContext host) {
		journal(host).awaitMore(OWNED);
		for (ApplicationContext caller : this.members) {
			ClusterEntities entities = caller.getBean(ClusterEntities.class);
			await().untilAsserted(() -> assertThat(
					IntStream.range(0, 20).mapToObj((id) -> entities.get(Located.class, "id" + id).host()))
				.containsOnly(address(host)));
			ClusterTemplate template = caller.getBean(ClusterTemplate.class);
			assertThat(Stream.generate(() -> template.anyMember().ask("host", "", String.class).join()).limit(20))
				.containsOnly(address(host));
			assertThat(problems(caller)).isEmpty();
		}
	}

	private void command(ApplicationContext at, String operation, ApplicationContext target) {
		new ClusterEndpoint(cluster(at), null, at.getBean(Messenger.class), List.of()).change(address(target),
				operation);
		await().until(() -> this.members.stream()
			.map((member) -> cluster(member).state().member(cluster(target).self()).orElseThrow())
			.allMatch((seen) -> seen.isStandby() == operation.equals("standby")));
	}

	private static boolean runsShedLockJob(ApplicationContext member) {
		Optional<SimpleLock> lock = member.getBean(LockProvider.class)
			.lock(new LockConfiguration(Instant.now(), "bill", Duration.ofMinutes(1), Duration.ZERO));
		lock.ifPresent(SimpleLock::unlock);
		return lock.isPresent();
	}

	private static Stream<Problem.Kind> problems(ApplicationContext member) {
		return NodeServices.of(cluster(member)).problems().current().stream().map(Problem::type);
	}

	private static Cluster cluster(ApplicationContext member) {
		return member.getBean(Cluster.class);
	}

	private static String address(ApplicationContext member) {
		return cluster(member).self().address().toString();
	}

	private ConfigurableApplicationContext start(String... properties) {
		AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
		TestPropertyValues.of("clusterboot.port=0").and(properties).applyTo(context);
		PatientDefaults.applyTo(context);
		context.register(Journal.class, GuardedApplication.class, Work.class, LocatedEntity.class);
		this.members.push(context);
		context.refresh();
		return context;
	}

	interface Located {

		String host();

	}

	@ClusterEntity(Located.class)
	record LocatedEntity(Cluster cluster) implements Located {

		@Override
		public String host() {
			return this.cluster.self().address().toString();
		}

	}

	@ImportAutoConfiguration({ ClusterEntitiesAutoConfiguration.class, ClusterShedLockAutoConfiguration.class })
	record Work(Cluster cluster) {

		@ClusterListener("host")
		String host(String request) {
			return this.cluster.self().address().toString();
		}

	}

}
