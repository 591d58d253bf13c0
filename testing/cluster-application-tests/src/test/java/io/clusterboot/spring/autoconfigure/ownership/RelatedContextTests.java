package io.clusterboot.spring.autoconfigure.ownership;

import java.util.ArrayDeque;
import java.util.Deque;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ownership.GuardedLifecycleTests.Final;
import io.clusterboot.spring.autoconfigure.ownership.UnguardedAnnotationTests.Nightly;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests {@link OnOneMember} in the relatives of the context that has the cluster. */
@Tag("slow")
@Tag("patient")
class RelatedContextTests {

	private static final String PROBLEM = "is not that of the cluster";

	private final Journal journal = new Journal();

	private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

	@AfterEach
	void closeContexts() {
		this.started.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void aChildFailsBeforeItsWorkBegins() {
		ConfigurableApplicationContext cluster = start(null, GuardedApplication.class);
		assertThatException().isThrownBy(() -> start(cluster, Final.class)).withStackTraceContaining(PROBLEM);
		assertThat(this.journal.count("final")).isZero();
		assertThat(cluster.isActive()).isTrue();
	}

	@Test
	void aChildThatIsNoSpringApplicationFails() {
		new ApplicationContextRunner().withParent(start(null, GuardedApplication.class))
			.withUserConfiguration(Scheduling.class, Nightly.class)
			.run((child) -> assertThat(child).getFailure().hasMessageContaining(PROBLEM));
	}

	@Test
	void aParentWithAJobIsClosed() {
		ConfigurableApplicationContext parent = start(null, Scheduling.class, Nightly.class);
		assertThatException().isThrownBy(() -> start(parent, GuardedApplication.class)).withMessageContaining(PROBLEM);
		assertThat(parent.isActive()).isFalse();
	}

	@Test
	void aLaterSiblingFails() {
		ConfigurableApplicationContext parent = start(null, Scheduling.class);
		start(parent, GuardedApplication.class);
		assertThatException().isThrownBy(() -> start(parent, Scheduling.class, Nightly.class))
			.withStackTraceContaining(PROBLEM);
		assertThat(this.started).allMatch(ConfigurableApplicationContext::isActive);
	}

	@Test
	void anEarlierSiblingWithAJobIsClosed() {
		ConfigurableApplicationContext parent = start(null, Scheduling.class);
		ConfigurableApplicationContext sibling = start(parent, Scheduling.class, Nightly.class);
		assertThatException().isThrownBy(() -> start(parent, GuardedApplication.class)).withMessageContaining(PROBLEM);
		assertThat(this.started).filteredOn((context) -> !context.isActive()).containsExactly(sibling);
	}

	@Test
	void leavesRelativesWithoutTheAnnotationAndOtherHierarchiesAlone() {
		start(start(null, Scheduling.class), Scheduling.class, Nightly.class);
		ConfigurableApplicationContext parent = start(null, Scheduling.class);
		start(start(parent, GuardedApplication.class), Scheduling.class);
		start(parent, Scheduling.class);
		this.journal.awaitMore(GuardedApplication.OWNED);
		assertThat(this.started).allMatch(ConfigurableApplicationContext::isActive);
	}

	private ConfigurableApplicationContext start(@Nullable ConfigurableApplicationContext parent, Class<?>... beans) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(beans).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.registerShutdownHook(false)
			.properties("clusterboot.port=0")
			.initializers((context) -> context.getBeanFactory().registerSingleton("journal", this.journal));
		ConfigurableApplicationContext context = ((parent != null) ? application.parent(parent) : application).run();
		this.started.push(context);
		return context;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	static class Scheduling {

	}

}
