package io.clusterboot.spring.test;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterState;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.KeyClaim;
import io.clusterboot.ownership.Ownership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link AutoConfigureTestCluster} and {@link TestCluster}.
 */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "clusterboot.downing.stable-after=1s")
@AutoConfigureTestCluster(members = 3)
class AutoConfigureTestClusterTests {

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ServletWebServerApplicationContext context;

	@Test
	void startsTheApplicationOnceForEachMember() {
		assertThat(this.cluster).hasMembersUp(3).isAgreed().hasLeader(this.cluster.leader());
		assertThat(this.cluster.self().context()).isSameAs(this.context);
		assertThat(this.cluster.members())
			.extracting((member) -> ((ServletWebServerApplicationContext) member.context()).getWebServer().getPort())
			.doesNotHaveDuplicates()
			.allMatch((port) -> port > 0);
	}

	@Test
	@Tag("slow")
	void anotherMemberLeadsAfterACrash() {
		TestMember leader = this.cluster.leader();
		this.cluster.crash(leader);
		assertThat(leader.isRunning()).isFalse();
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(2).isAgreed();
		assertThat(this.cluster.leader()).isNotSameAs(leader);
		this.cluster.restart(leader);
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(3);
	}

	@Test
	@Tag("slow")
	void workOfACrashedMemberEndsBeforeTheNextHolderStarts() throws Exception {
		TestMember member = this.cluster.others()
			.stream()
			.filter((other) -> other != this.cluster.leader())
			.findAny()
			.orElseThrow();
		CountDownLatch held = new CountDownLatch(1);
		FutureTask<Long> work = new FutureTask<>(() -> {
			try (ClusterLock lock = member.getBean(ClusterLocks.class).acquire("stock", Duration.ofSeconds(30))) {
				held.countDown();
				new CountDownLatch(1).await();
				return lock.token();
			}
		});
		new Thread(work).start();
		assertThat(held.await(60, TimeUnit.SECONDS)).isTrue();
		CompletableFuture<Boolean> hadEnded = this.cluster.self()
			.getBean(ClusterLocks.class)
			.withLock("stock", Duration.ofSeconds(30), (lock) -> CompletableFuture.completedFuture(work.isDone()));
		this.cluster.crash(member);
		assertThat(hadEnded.get()).as("the work of the crashed member had ended").isTrue();
	}

	@Test
	@Tag("slow")
	void theMemberOfTheTestLeadsOnlyWhileItIsAlone() {
		this.cluster.others().forEach(this.cluster::crash);
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(1).hasLeader(this.cluster.self());
		this.cluster.reset();
		assertThat(this.cluster).hasMembersUp(3);
		assertThat(this.cluster.leader()).isNotSameAs(this.cluster.self());
	}

	@Test
	void aMemberThatLeavesIsRemovedAtOnce() {
		TestMember member = this.cluster.others().get(1);
		this.cluster.leave(member);
		assertThat(this.cluster.self().cluster().state().members()).hasSize(2);
	}

	@Test
	@Tag("slow")
	void onlyOneSideOfAPartitionHasALeader() {
		TestMember alone = this.cluster.leader();
		List<TestMember> others = this.cluster.members().stream().filter((member) -> member != alone).toList();
		this.cluster.partition(alone);
		this.cluster.awaitUp(others.toArray(TestMember[]::new));
		assertThat(alone.cluster().isPrimary()).isFalse();
		this.cluster.heal();
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(3).isAgreed();
	}

	@Test
	@Tag("slow")
	void theCheckpointOfAMemberThatIsCutOffIsNotConfirmed() throws Exception {
		TestMember member = this.cluster.self();
		try (KeyClaim claim = member.getBean(Ownership.class).claim("report", mock())) {
			await().atMost(Duration.ofSeconds(30)).until(() -> claim.isOwner() && claim.saveCheckpoint("row 1"));
			this.cluster.partition(member);
			assertThat(claim.saveCheckpoint("row 2")).isFalse();
		}
	}

	@Test
	@Tag("slow")
	void aPausedLeaderDoesNotNoticeThatAnotherOneLeads() {
		TestMember paused = this.cluster.leader();
		ClusterState before = paused.cluster().state();
		this.cluster.pause(paused);
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(2).isAgreed();
		assertThat(this.cluster.leader()).isNotSameAs(paused);
		assertThat(paused.cluster().state()).isSameAs(before);
		assertThat(paused.cluster().isLeader()).as("no member confirms its state").isFalse();
		this.cluster.resume(paused);
		this.cluster.awaitUp();
		assertThat(paused.cluster().isLeader()).isFalse();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void assertsThatTheReplicaReportHasNoOpenItem() {
		ReplicaReportAssert.assertThatReplicaReport(this.context).hasNoOpenItems();
		this.context.getBean(ConcurrentMapCacheManager.class).getCache("100%s");
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(ReplicaReportAssert.assertThatReplicaReport(this.context)::hasNoOpenItems)
			.withMessageContainingAll("cache:100%s", "clusterboot.replica-report.accepted");
	}

	@Test
	void theMemberOfTheTestCannotStop() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.cluster.crash(this.cluster.self()))
			.withMessageContaining("Use one of TestCluster.others()");
	}

	@SpringBootApplication
	static class Application {

		@Bean
		ConcurrentMapCacheManager caches() {
			return new ConcurrentMapCacheManager();
		}

	}

}
