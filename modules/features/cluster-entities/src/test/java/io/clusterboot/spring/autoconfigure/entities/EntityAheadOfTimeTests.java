package io.clusterboot.spring.autoconfigure.entities;

import java.nio.file.Path;

import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.autoconfigure.AheadOfTime;
import io.clusterboot.spring.autoconfigure.GenerationContexts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for entities in applications that are processed ahead of time. */
class EntityAheadOfTimeTests {

	@ParameterizedTest
	@ValueSource(classes = { Caller.class, EntityCallTests.OpenRoom.class })
	void registersHintsForCallersAndHosts(Class<?> bean) throws Exception {
		DefaultGenerationContext generation = GenerationContexts.create();
		try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
			context.register(bean);
			new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
		}
		assertThat(generation.getRuntimeHints())
			.matches(RuntimeHintsPredicates.proxies().forInterfaces(EntityCallTests.Room.class))
			.matches(RuntimeHintsPredicates.reflection().onMethodInvocation(EntityCallTests.Room.class, "walk"))
			.matches(RuntimeHintsPredicates.reflection().onMethodInvocation(EntityCallTests.Guest.class, "name"))
			.matches(RuntimeHintsPredicates.reflection().onType(EntityCallTests.FullException.class));
		assertThat(RuntimeHintsPredicates.reflection()
			.onFieldAccess(bean.getDeclaredFields()[0])
			.test(generation.getRuntimeHints())).isEqualTo(bean != Caller.class);
	}

	@Test
	@Tag("long")
	void generatedDefinitionsKeepTheProxyAndTheGuard(@TempDir Path directory) throws Exception {
		assertThat(AheadOfTime.run(EntityAotApplication.class, directory)).contains("Starting AOT-processed",
				"Run in transaction: true on cluster-",
				"[activate a in transaction, add in transaction, passivate, destroy]");
	}

	record Caller(ClusterEntities entities) {

		boolean isFree(String id) {
			return this.entities.get(EntityCallTests.Room.class, id).isFree();
		}

	}

}
