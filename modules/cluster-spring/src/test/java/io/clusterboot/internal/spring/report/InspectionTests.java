package io.clusterboot.internal.spring.report;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Inspection}.
 */
class InspectionTests {

	private final AtomicInteger scans = new AtomicInteger();

	private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory() {

		@Override
		public Class<?> getType(String name, boolean allowFactoryBeanInit) {
			InspectionTests.this.scans.incrementAndGet();
			return super.getType(name, allowFactoryBeanInit);
		}

	};

	@Test
	void readsTheBeansOnceWhileTheyStayTheSame() {
		this.beans.registerBeanDefinition("text", new RootBeanDefinition(StringBuilder.class));
		Inspection inspection = inspect();
		List<String> names = inspection.namesOf(CharSequence.class.getName());
		assertThat(names).containsExactly("text");
		assertThat(inspection.isCurrent()).isTrue();
		assertThat(inspection.namesOf(CharSequence.class.getName())).isSameAs(names);
		assertThat(inspection.existing(CharSequence.class)).isEmpty();
		assertThat(this.scans).hasValue(1);
	}

	@Test
	void isOutdatedByANewDefinition() {
		Inspection inspection = inspect();
		this.beans.registerBeanDefinition("text", new RootBeanDefinition(StringBuilder.class));
		assertThat(inspection.isCurrent()).isFalse();
	}

	@Test
	void isOutdatedWhenALazyBeanIsCreated() {
		this.beans.registerBeanDefinition("text", new RootBeanDefinition(StringBuilder.class));
		Inspection inspection = inspect();
		this.beans.getBean("text");
		assertThat(inspection.isCurrent()).isFalse();
	}

	@Test
	void isOutdatedWhenABeanThatWasInCreationIsComplete() {
		List<Inspection> during = new ArrayList<>();
		this.beans.registerBeanDefinition("slow",
				new RootBeanDefinition(InitializingBean.class, () -> () -> during.add(inspect())));
		this.beans.getBean("slow");
		assertThat(during.get(0).isCurrent()).isFalse();
	}

	@Test
	void returnsTheInstanceThatHasReplacedASingleton() {
		this.beans.registerSingleton("text", "old");
		Inspection inspection = inspect();
		assertThat(inspection.existing(String.class)).containsEntry("text", "old");
		this.beans.destroySingleton("text");
		this.beans.registerSingleton("text", "new");
		assertThat(inspection.existing(String.class)).containsEntry("text", "new");
	}

	private Inspection inspect() {
		return new Inspection(this.beans, List.of());
	}

}
