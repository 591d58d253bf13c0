package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application in which one member is enough to test a guard: work for the role
 * {@value #ROLE} must not run on a member without this role, while other work does.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
@ImportAutoConfiguration({ LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
		TaskSchedulingAutoConfiguration.class, ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class,
		ClusterOwnershipAutoConfiguration.class })
public class GuardedApplication {

	public static final String ROLE = "worker";

	public static final String WITH_ROLE = "clusterboot.roles=" + ROLE;

	/** The entry of a job without the annotation. */
	public static final String LOCAL = "local";

	/** The entry of a job that any one member may run. */
	public static final String OWNED = "owned";

	private final Journal journal;

	GuardedApplication(Journal journal) {
		this.journal = journal;
	}

	@Scheduled(fixedDelay = 10)
	void local() {
		this.journal.add(LOCAL);
	}

	@Scheduled(fixedDelay = 10)
	@OnOneMember(OWNED)
	void owned() {
		this.journal.add(OWNED);
	}

	public static ApplicationContextRunner runner(Class<?>... beans) {
		return new ApplicationContextRunner().withBean(Journal.class, Journal::new)
			.withUserConfiguration(beans)
			.withUserConfiguration(GuardedApplication.class)
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.port=0");
	}

	public static Journal journal(ApplicationContext context) {
		return context.getBean(Journal.class);
	}

	/** Asserts that the work runs on a member with the role, and on no other. */
	public static void assertGuarded(ApplicationContextRunner runner, String... work) {
		runner.run((context) -> assertIdle(context, work));
		runner.withPropertyValues(WITH_ROLE).run((context) -> journal(context).awaitEntries(work));
	}

	/** Asserts that the work has not run, though other jobs have. */
	public static void assertIdle(ApplicationContext context, String... work) {
		Journal journal = journal(context);
		journal.awaitMore(OWNED);
		journal.awaitMore(LOCAL);
		assertThat(journal.entries()).doesNotContain(work);
	}

}
