package com.example.contract.entities;

import java.time.Duration;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** {@link EntityCacheKeyContractTests} has the caching annotations. */
@ExtendWith(OutputCaptureExtension.class)
class EntityAnnotationContractTests {

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerThatMissesItsTransactionWarns(CapturedOutput output) {
		EntityApplications.local(OpenBook.class).run((context) -> {
			context.getBean(ClusterEntities.class).get(Book.class, "1").lend();
			await().untilAsserted(() -> assertThat(output).contains("Timers run without a transaction"));
		});
	}

	interface Book {

		void lend();

	}

	@ClusterEntity(Book.class)
	static class OpenBook implements Book, EntityLifecycle {

		private EntityContext context;

		@Override
		public void activate(EntityContext context) {
			this.context = context;
		}

		@Override
		public void lend() {
			this.context.schedule(Duration.ZERO, this::remind);
		}

		@Transactional
		void remind() {
		}

	}

}
