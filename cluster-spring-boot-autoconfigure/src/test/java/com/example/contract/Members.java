package com.example.contract;

import java.time.Duration;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.StandardEnvironment;

/**
 * Starts Spring Boot applications as the members of one cluster in this JVM, on free
 * ports. The oldest running member is the seed node of the next one. As a field with
 * {@code @RegisterExtension}, it stops them after each test, the youngest first.
 * <p>
 * A member has messaging, topics, events, jobs and locks, and also caches and entities if
 * their modules are on the class path. For more, put
 * {@link ImportAutoConfiguration @ImportAutoConfiguration} on one of its beans.
 */
public final class Members implements AfterEachCallback, AutoCloseable {

	private final Deque<ConfigurableApplicationContext> started = new ConcurrentLinkedDeque<>();

	/**
	 * Starts a member, and returns when it is UP and ready. Its runners run when it is
	 * UP.
	 */
	public ConfigurableApplicationContext start(Class<?> beans, String... properties) {
		return start((context) -> context.register(beans), properties);
	}

	/** Does the same for a member whose beans the caller registers. */
	public ConfigurableApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans,
			String... properties) {
		// Readiness waits only briefly for subscriptions, so a slow join must not count
		return startWithoutWaiting(beans.andThen((context) -> context.addApplicationListener((event) -> {
			if (event instanceof ApplicationStartedEvent) {
				awaitUp(context);
			}
		})), properties);
	}

	/** Starts an application that may not be a member yet. */
	public ConfigurableApplicationContext startWithoutWaiting(Consumer<AnnotationConfigApplicationContext> beans,
			String... properties) {
		StandardEnvironment environment = new StandardEnvironment();
		TestPropertyValues
			.of("clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.seed-nodes=" + seedNode())
			.and(properties)
			.applyTo(environment);
		ConfigurableApplicationContext member = new SpringApplicationBuilder(Features.class).environment(environment)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.registerShutdownHook(false)
			.initializers((context) -> {
				PatientDefaults.applyTo(context);
				beans.accept((AnnotationConfigApplicationContext) context);
			})
			.run();
		this.started.add(member);
		return member;
	}

	private String seedNode() {
		return this.started.stream()
			.filter((member) -> !member.isClosed())
			.flatMap((member) -> clusterOf(member).stream())
			.map((cluster) -> cluster.self().address().toString())
			.findFirst()
			.orElse("");
	}

	/** Waits until an application is UP, unless it has the cluster disabled. */
	public static void awaitUp(ApplicationContext member) {
		clusterOf(member).ifPresent((cluster) -> await(
				() -> cluster.state().selfMember().filter((self) -> self.status() == MemberStatus.UP).isPresent()));
	}

	private static Optional<Cluster> clusterOf(ApplicationContext member) {
		return Optional.ofNullable(member.getBeanProvider(Cluster.class).getIfAvailable());
	}

	/** Waits for a condition for up to {@link Patience#LIMIT}. */
	public static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Patience.LIMIT).pollInterval(Duration.ofMillis(2)).until(condition);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		close();
	}

	@Override
	public void close() {
		while (!this.started.isEmpty()) {
			this.started.removeLast().close();
		}
	}

	/** The auto-configurations are listed in {@code META-INF/spring}. */
	@ImportAutoConfiguration
	static class Features {

	}

}
