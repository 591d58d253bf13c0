package com.example.contract.caches;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import javax.sql.DataSource;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.clusterboot.spring.autoconfigure.hibernate.ClusterHibernateAutoConfiguration;
import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionTemplate;

import static com.example.contract.caches.Caches.awaitMessages;
import static com.example.contract.caches.Caches.cache;
import static org.assertj.core.api.Assertions.assertThat;

/** Spring's caches hold what JPA has read, also from its second-level cache. */
@Tag("slow")
class JpaCacheContractTests {

	@RegisterExtension
	final Caches members = new Caches();

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	@Test
	void changeOutlastsARegionAndAnOlderTransactionAndLazyEntitiesAreCompared() {
		ApplicationContext one = start();
		ApplicationContext two = start();
		new JdbcTemplate(this.database)
			.update("insert into Part (id, cents, whole_id) values (2, 0, null), (1, 10, 2)");
		transaction(two).executeWithoutResult((old) -> {
			assertThat(part(two).cents).isEqualTo(10);
			CompletableFuture.runAsync(() -> {
				transaction(one).executeWithoutResult((status) -> {
					part(one).cents = 20;
					cache(one, "prices").evict("cents");
				});
				awaitMessages(one, two);
			}).join();
			assertThat(cache(two, "prices").get("cents", () -> part(two).cents)).isEqualTo(10);
		});
		assertThat(cache(two, "prices").get("cents", () -> part(two).cents)).isEqualTo(20);
		assertLazyEntitiesAreCompared(one, two);
	}

	private static void assertLazyEntitiesAreCompared(ApplicationContext one, ApplicationContext two) {
		List.of("loaded", "written").forEach((key) -> cache(two, "prices").get(key, () -> part(two)));
		transaction(one).executeWithoutResult((status) -> cache(one, "prices").putIfAbsent("loaded", part(one)));
		transaction(one).executeWithoutResult((status) -> {
			part(one).cents = 30;
			cache(one, "prices").putIfAbsent("written", part(one));
		});
		awaitMessages(one, two);
		assertThat(cache(two, "prices").get("written")).isNull();
		assertThat(cache(two, "prices").get("loaded")).isNotNull();
	}

	private static Part part(ApplicationContext member) {
		return SharedEntityManagerCreator.createSharedEntityManager(member.getBean(SessionFactory.class))
			.find(Part.class, 1L);
	}

	private static TransactionTemplate transaction(ApplicationContext member) {
		return new TransactionTemplate(member.getBean(JpaTransactionManager.class));
	}

	private ApplicationContext start() {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.database);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Part.class.getName()));
		factory.setJpaPropertyMap(
				Map.of("hibernate.javax.cache.cache_manager", new CaffeineCachingProvider().getCacheManager(),
						"hibernate.javax.cache.missing_cache_strategy", "create", "hibernate.hbm2ddl.auto", "update"));
		return this.members.start(Caches.with(Regions.class, JpaTransactionManager.class)
			.andThen((beans) -> beans.registerBean(LocalContainerEntityManagerFactoryBean.class, () -> factory)),
				"clusterboot.cache.names=prices,parts", Caches.LONG_BOUND);
	}

	@ImportAutoConfiguration(ClusterHibernateAutoConfiguration.class)
	static class Regions {

	}

	@Entity(name = "Part")
	@org.hibernate.annotations.Cache(region = "parts", usage = CacheConcurrencyStrategy.READ_WRITE)
	static class Part {

		@Id
		long id;

		int cents;

		@ManyToOne(fetch = FetchType.LAZY)
		Part whole;

		@OneToMany(mappedBy = "whole")
		List<Part> parts = new ArrayList<>();

	}

}
