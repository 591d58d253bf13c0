package io.clusterboot.spring.autoconfigure.jdbc;

import java.util.Arrays;
import java.util.Objects;

import javax.sql.DataSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if it is clear which {@link DataSource} the witness uses.
 */
class OnWitnessDatabaseCondition extends AnyNestedCondition {

	OnWitnessDatabaseCondition() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	@ConditionalOnSingleCandidate(DataSource.class)
	static class OfTheApplication {

	}

	@Conditional(OnMarkedBeanCondition.class)
	static class OfTheWitness {

	}

	/** The conditions of Spring Boot ignore a bean that is not a default candidate. */
	static class OnMarkedBeanCondition extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			ListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
			boolean found = Arrays.stream(beans.getBeanNamesForType(DataSource.class, true, false))
				.anyMatch((name) -> beans.findAnnotationOnBean(name, WitnessDataSource.class, false) != null);
			return new ConditionOutcome(found, (found ? "found a" : "found no") + " @WitnessDataSource bean");
		}

	}

}
