package io.clusterboot.spring.test;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.example.store.billing.BillingApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for the members that a test adds to a {@link TestCluster}.
 */
@Tag("slow")
@SpringBootTest(webEnvironment = WebEnvironment.NONE,
		properties = { "spring.application.name=front", "clusterboot.roles=web", AddedMemberTests.QUICK })
@AutoConfigureTestCluster(members = 1, applications = @TestApplication(name = "stock",
		classes = AddedMemberTests.Application.class, properties = { AddedMemberTests.NO_WEB, AddedMemberTests.QUICK }))
class AddedMemberTests {

	static final String NO_WEB = "spring.main.web-application-type=none";

	static final String QUICK = "clusterboot.downing.stable-after=1s";

	@Autowired
	private TestCluster cluster;

	@Test
	void aReplicaHasThePropertiesOfItsApplicationAndNoOthers() {
		TestMember front = this.cluster.addReplicaOf(this.cluster.self());
		TestMember stock = this.cluster.addReplicaOf(this.cluster.members("stock").get(0));
		this.cluster.awaitUp();
		assertThat(this.cluster).hasMembersUp(4);
		assertThat(this.cluster.members("front")).containsExactly(this.cluster.self(), front);
		assertThat(this.cluster.others()).endsWith(front, stock).doesNotContain(this.cluster.self());
		assertThat(front.cluster().state().selfMember().orElseThrow().roles()).containsExactly("web");
		assertThat(stock.cluster().state().selfMember().orElseThrow().roles()).isEmpty();
		assertThat(stock.context().getEnvironment().getProperty("spring.application.name")).isEqualTo("stock");
		assertThatIllegalStateException().isThrownBy(front::webPort).withMessageContaining("RANDOM_PORT");
		assertThatIllegalStateException().isThrownBy(stock::webPort).withMessageContaining("web-application-type");
	}

	@Test
	void awaitUpReturnsWhenTheOthersKnowTheReadinessOfAMember() {
		TestMember stock = this.cluster.members("stock").get(0);
		for (ReadinessState state : List.of(ReadinessState.REFUSING_TRAFFIC, ReadinessState.ACCEPTING_TRAFFIC)) {
			AvailabilityChangeEvent.publish(stock.context(), state);
			this.cluster.awaitUp();
			assertThat(this.cluster.self().cluster().state().member(stock.address()).orElseThrow().metadata())
				.containsEntry("clusterboot.ready", String.valueOf(state == ReadinessState.ACCEPTING_TRAFFIC));
		}
	}

	@Test
	void anAddedMemberRestartsAndIsCutOffLikeAnyOtherUntilTheReset() {
		List<TestMember> original = this.cluster.members();
		TestMember billing = this.cluster.add("billing", BillingApplication.class, NO_WEB, QUICK);
		assertThat(this.cluster.ownerOf("invoices")).isSameAs(billing);
		TestMember second = this.cluster.addReplicaOf(billing);
		this.cluster.awaitUp();
		this.cluster.crash(billing);
		assertThat(this.cluster.ownerOf("invoices")).isSameAs(second);
		this.cluster.restart(billing);
		this.cluster.awaitUp();
		assertThat(billing.getBean(BillingApplication.class)).isNotNull();
		this.cluster.crash(second);
		this.cluster.awaitUp();
		this.cluster.partition(billing);
		this.cluster.awaitUp(original.toArray(TestMember[]::new));
		this.cluster.reset();
		assertThat(this.cluster.members()).isEqualTo(original);
		assertThat(this.cluster).hasMembersUp(2);
		assertThat(billing.isRunning()).isFalse();
		assertThatIllegalArgumentException().isThrownBy(() -> this.cluster.restart(billing))
			.withMessageContaining("is not in this cluster");
	}

	@Test
	void aMemberThatAnotherThreadStartsIsIsolatedAsWell() {
		TestMember member = CompletableFuture.supplyAsync(() -> this.cluster.add("late", Application.class, NO_WEB))
			.join();
		assertThat(member.context().getEnvironment().getProperty("clusterboot.contact-points.enabled"))
			.isEqualTo("false");
	}

	@Test
	void anApplicationWithoutAClusterIsNotAdded() {
		assertThatIllegalStateException()
			.isThrownBy(() -> this.cluster.add("off", Application.class, NO_WEB, "clusterboot.enabled=false"))
			.withMessageContaining("'off' has no bean Cluster");
		assertThatIllegalArgumentException().isThrownBy(() -> this.cluster.members("off"))
			.withMessageEndingWith("The applications are [stock, front]");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
