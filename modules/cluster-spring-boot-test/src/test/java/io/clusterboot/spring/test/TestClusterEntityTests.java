package io.clusterboot.spring.test;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for entities in a {@link TestCluster}. */
@Tag("long")
@SpringBootTest(classes = TestClusterEntityTests.Application.class, webEnvironment = WebEnvironment.NONE)
@AutoConfigureTestCluster
class TestClusterEntityTests {

	private static final Set<String> passivated = ConcurrentHashMap.newKeySet();

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ClusterEntities entities;

	@Test
	void membersShareAnInstanceUntilTheReset() {
		assertThat(this.cluster.members())
			.extracting((member) -> member.getBean(ClusterEntities.class).get(Counter.class, "shared").next())
			.containsExactly(1, 2, 3);
		this.cluster.reset();
		assertThat(passivated).contains("shared");
		assertThat(this.entities.get(Counter.class, "shared").next()).isOne();
	}

	@Test
	void leavePassivates() {
		TestMember host = this.cluster.others().get(1);
		String id = activateOn(host, "leave");
		this.cluster.leave(host);
		assertThat(passivated).contains(id);
		assertThat(this.entities.get(Counter.class, id).host()).isNotEqualTo(host.toString());
	}

	@Test
	void crashDoesNotPassivate() {
		TestMember host = this.cluster.leader();
		String id = activateOn(host, "crash");
		this.cluster.crash(host);
		this.cluster.awaitUp();
		assertThat(this.entities.get(Counter.class, id).host()).isNotEqualTo(host.toString());
		assertThat(passivated).doesNotContain(id);
	}

	private String activateOn(TestMember host, String prefix) {
		return IntStream.range(0, 1000)
			.mapToObj((number) -> prefix + number)
			.filter((id) -> this.entities.get(Counter.class, id).host().equals(host.toString()))
			.findFirst()
			.orElseThrow();
	}

	interface Counter {

		int next();

		String host();

	}

	@ClusterEntity(Counter.class)
	static class Counting implements Counter, EntityLifecycle {

		private final Cluster cluster;

		private String id;

		private int count;

		Counting(Cluster cluster) {
			this.cluster = cluster;
		}

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		@Override
		public int next() {
			return ++this.count;
		}

		@Override
		public String host() {
			return this.cluster.self().address().toString();
		}

		@Override
		public void passivate() {
			passivated.add(this.id);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Counting.class)
	static class Application {

	}

}
