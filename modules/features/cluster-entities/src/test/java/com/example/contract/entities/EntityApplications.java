package com.example.contract.entities;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import jakarta.annotation.PreDestroy;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runners and beans for applications with entities. */
public final class EntityApplications {

	private EntityApplications() {
	}

	public static ApplicationContextRunner member(Class<?>... beans) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
					ClusterEntitiesAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0")
			.withBean(Journal.class)
			.withUserConfiguration(beans);
	}

	public static ApplicationContextRunner local(Class<?>... beans) {
		return member(beans).withPropertyValues("clusterboot.enabled=false");
	}

	public static final class Journal {

		public final List<String> lines = new CopyOnWriteArrayList<>();

		public volatile WeakReference<Object> last;

	}

	public interface Counter {

		int add(int amount);

		CompletableFuture<Integer> read();

	}

	@ClusterEntity(value = Counter.class, role = "${counter.role:}", idleTimeout = "${counter.idle:2m}")
	public static class Counting implements Counter, EntityLifecycle {

		private final Journal journal;

		private int count;

		public Counting(Journal journal) {
			this.journal = journal;
			journal.last = new WeakReference<>(this);
		}

		@Override
		@Transactional
		public void activate(EntityContext context) {
			note("activate " + context.id());
		}

		@Override
		@Transactional
		public int add(int amount) {
			note("add");
			this.count += amount;
			return this.count;
		}

		@Override
		public CompletableFuture<Integer> read() {
			return CompletableFuture.completedFuture(this.count);
		}

		@Override
		public void passivate() {
			note("passivate");
		}

		@PreDestroy
		final void destroy() {
			note("destroy");
		}

		private void note(String line) {
			this.journal.lines
				.add(line + (TransactionSynchronizationManager.isActualTransactionActive() ? " in transaction" : ""));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableTransactionManagement
	public static class Database {

		@Bean
		public EmbeddedDatabase dataSource() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build();
		}

		@Bean
		public DataSourceTransactionManager transactionManager(DataSource dataSource) {
			return new DataSourceTransactionManager(dataSource);
		}

	}

}
