package io.clusterboot.internal.spring.cache;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

import io.clusterboot.Evidence;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.Unreachability;
import io.clusterboot.spring.FakeCluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests for {@link CacheFindings}. */
class CacheFindingsTests {

	@Test
	void aCacheBeyondItsBoundIsClearingAndNamesTheCause() {
		Member self = FakeCluster.member(7946, MemberStatus.UP);
		Member other = FakeCluster.member(7947, MemberStatus.UP);
		FakeCluster cluster = new FakeCluster().show(FakeCluster.withUnreachable(FakeCluster.state(1, self, other),
				List.of(new Unreachability(other.id(), List.of(self.id()), Evidence.UNREACHABLE)), List.of()));
		CacheFindings findings = new CacheFindings(
				new ClusterCaches(List.of("prices"), Duration.ofMillis(5), Duration.ofMinutes(10)),
				new StaticListableBeanFactory(Map.of("cluster", cluster)));
		await().until(() -> findings.find("prices").get(0).state().equals("clearing"));
		assertThat(findings.find("prices").get(0).detail()).endsWith("every 5 ms. 127.0.0.1:7947 is unreachable");
	}

}
