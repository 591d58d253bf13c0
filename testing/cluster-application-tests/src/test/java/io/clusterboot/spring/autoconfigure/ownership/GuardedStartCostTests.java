package io.clusterboot.spring.autoconfigure.ownership;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.clusterboot.spring.autoconfigure.ownership.UnguardedAnnotationTests.Nightly;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the cost of guarding a bean does not grow with the number of beans. */
class GuardedStartCostTests {

	@Test
	void furtherJobsCauseNoSearchOfAllDefinitions() {
		assertThat(searches(20)).isEqualTo(searches(1));
	}

	/** Counts the searches by type that Spring does not cache. */
	private static int searches(int jobs) {
		AtomicInteger searches = new AtomicInteger();
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory() {

			@Override
			public String[] getBeanNamesForType(@Nullable Class<?> type, boolean nonSingletons, boolean eager) {
				if (!eager) {
					searches.incrementAndGet();
				}
				return super.getBeanNamesForType(type, nonSingletons, eager);
			}

		};
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext(beans)) {
			TestPropertyValues.of("clusterboot.port=0").applyTo(context);
			context.register(Journal.class, GuardedApplication.class);
			IntStream.range(0, jobs).forEach((number) -> context.registerBean("job" + number, Nightly.class));
			context.refresh();
			return searches.get();
		}
	}

}
