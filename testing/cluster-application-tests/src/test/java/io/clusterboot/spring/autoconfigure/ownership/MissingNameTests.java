package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.internal.spring.ownership.UnguardedAnnotationException;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that an {@link OnOneMember} without a name is refused.
 */
class MissingNameTests {

	private static final String PREFIX = "@OnOneMember(\"" + MissingNameTests.class.getName() + "$";

	@Test
	void theStartFailsWithTheDerivedNamesOfAllWork() {
		GuardedApplication.runner(Invoices.class, Reports.class, Importer.class, Late.class)
			.run((context) -> assertThat(context).getFailure()
				.isInstanceOf(UnguardedAnnotationException.class)
				.hasMessageContainingAll(PREFIX + "Invoices.send\")", PREFIX + "Reports\")", PREFIX + "Importer\")",
						PREFIX + "Late.run\")")
				.hasMessageNotContaining("remind"));
	}

	@Test
	void aBeanWhoseClassTheStartCannotKnowIsRefusedWhenItIsCreated() {
		GuardedApplication.runner(Hidden.class)
			.run((context) -> assertThatException().isThrownBy(() -> context.getBean("late"))
				.withStackTraceContaining(PREFIX + "Late.run\")"));
	}

	static class Invoices {

		@Scheduled(cron = "@yearly")
		@OnOneMember
		void send() {
		}

		@Scheduled(cron = "@yearly")
		@OnOneMember("reminders")
		void remind() {
		}

	}

	@OnOneMember
	static class Reports {

		@Scheduled(cron = "@yearly")
		void write() {
		}

	}

	@OnOneMember(role = GuardedApplication.ROLE)
	static class Importer extends JournalingLifecycle {

		Importer(Journal journal) {
			super(journal, "importer");
		}

	}

	@Lazy
	static class Late {

		@Scheduled(cron = "@yearly")
		@OnOneMember
		void run() {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Hidden {

		@Bean
		@Lazy
		Object late() {
			return new Late();
		}

	}

}
