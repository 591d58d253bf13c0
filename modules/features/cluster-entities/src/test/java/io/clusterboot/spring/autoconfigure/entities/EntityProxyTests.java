package io.clusterboot.spring.autoconfigure.entities;

import com.example.contract.entities.EntityApplications;
import com.example.contract.entities.EntityApplications.Database;
import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import jakarta.validation.ValidationException;
import jakarta.validation.constraints.Positive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Tests for an entity whose class is validated, retried and transactional. */
@Tag("slow")
class EntityProxyTests {

	private final ApplicationContextRunner runner = EntityApplications.local(Database.class, Retries.class,
			MethodValidationPostProcessor.class);

	@ParameterizedTest
	@ValueSource(
			classes = { SubclassProxies.class, SecondProxy.class, LazyInitializationBeanFactoryPostProcessor.class })
	void rollbackDiscardsAndRefusalKeepsTheFields(Class<?> variant) {
		this.runner.withUserConfiguration(PlainScore.class, variant).run((context) -> {
			Score score = context.getBean(ClusterEntities.class).get(Score.class, "a");
			assertThat(score.add(100)).isEqualTo(100);
			assertThat(score.add(1)).isOne();
			assertThatExceptionOfType(ValidationException.class).isThrownBy(() -> score.add(-1));
			assertThat(score.add(1)).isEqualTo(2);
		});
	}

	@Test
	void activationIsNotRetriedWithChangedFields() {
		this.runner.withUserConfiguration(LoadedScore.class).run((context) -> {
			Score score = context.getBean(ClusterEntities.class).get(Score.class, "a");
			assertThatThrownBy(() -> score.add(1)).hasMessageContaining("is not retried after a rollback");
			assertThat(score.add(1)).isEqualTo(101);
		});
	}

	interface Score {

		int add(@Positive int points) throws ValidationException;

	}

	/** The first attempt in an application fails. */
	@Validated
	@Transactional
	@Retryable(includes = ConcurrencyFailureException.class, delay = 1)
	@ClusterEntity(Score.class)
	static class PlainScore implements Score {

		@Autowired
		private Journal journal;

		private int points;

		@Override
		public int add(int points) {
			this.points += points;
			this.journal.lines.add("attempt");
			if (this.journal.lines.size() == 1) {
				throw new ConcurrencyFailureException("conflict");
			}
			return this.points;
		}

	}

	@ClusterEntity(Score.class)
	static class LoadedScore extends PlainScore implements EntityLifecycle {

		@Override
		public void activate(EntityContext context) {
			add(100);
		}

	}

	@EnableResilientMethods
	static class Retries {

	}

	@EnableTransactionManagement(proxyTargetClass = true)
	static class SubclassProxies {

	}

	static class SecondProxy implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			return (bean instanceof Score) ? ProxyFactory.getProxy(Score.class, new SingletonTargetSource(bean)) : bean;
		}

	}

}
