package io.clusterboot.spring.autoconfigure.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

import javax.cache.configuration.MutableConfiguration;
import javax.sql.DataSource;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.hibernate.ClusterHibernateAutoConfiguration;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.annotations.NaturalId;
import org.hibernate.annotations.NaturalIdCache;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;

/**
 * An application with a database of its own, and an entity for each caching strategy.
 * Spring and Hibernate share the JCache manager of a member.
 */
final class Library {

	final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	/** Returns the beans of a member. */
	Consumer<AnnotationConfigApplicationContext> beans(Consumer<LocalContainerEntityManagerFactoryBean> customizer) {
		return (member) -> {
			javax.cache.CacheManager provider = provider();
			member.register(Wiring.class);
			member.registerBean(CacheManager.class, () -> new JCacheCacheManager(provider));
			LocalContainerEntityManagerFactoryBean factory = factory(provider);
			customizer.accept(factory);
			member.registerBean("library", LocalContainerEntityManagerFactoryBean.class, () -> factory);
		};
	}

	static javax.cache.CacheManager provider() {
		javax.cache.CacheManager provider = new CaffeineCachingProvider().getCacheManager();
		provider.createCache("prices", new MutableConfiguration<>());
		return provider;
	}

	LocalContainerEntityManagerFactoryBean factory(javax.cache.CacheManager provider) {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.database);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(
				PersistenceManagedTypes.of(Book.class.getName(), Shelf.class.getName(), Genre.class.getName()));
		factory.setJpaPropertyMap(settings(provider));
		return factory;
	}

	static Map<String, Object> settings(javax.cache.CacheManager provider) {
		return new HashMap<>(
				Map.of("hibernate.javax.cache.cache_manager", provider, "hibernate.javax.cache.missing_cache_strategy",
						"create", "hibernate.cache.use_query_cache", "true", "hibernate.hbm2ddl.auto", "update"));
	}

	@ImportAutoConfiguration({ ClusterCacheAutoConfiguration.class, ClusterHibernateAutoConfiguration.class,
			ClusterDiagnosticsAutoConfiguration.class, ReplicaReportAutoConfiguration.class })
	static class Wiring {

	}

	@Entity(name = "Book")
	@Cache(region = "books", usage = CacheConcurrencyStrategy.READ_WRITE)
	@NaturalIdCache(region = "codes")
	static class Book {

		@Id
		long id;

		@NaturalId(mutable = true)
		String code;

		int pages;

		@ManyToOne
		Shelf shelf;

		@ElementCollection
		@Cache(region = "tags", usage = CacheConcurrencyStrategy.NONSTRICT_READ_WRITE)
		Set<String> tags = new HashSet<>();

	}

	@Entity(name = "Shelf")
	@Cache(region = "shelves", usage = CacheConcurrencyStrategy.NONSTRICT_READ_WRITE)
	static class Shelf {

		@Id
		long id;

		int width;

		@OneToMany(mappedBy = "shelf")
		@Cache(region = "contents", usage = CacheConcurrencyStrategy.READ_WRITE)
		List<Book> books = new ArrayList<>();

	}

	@Entity(name = "Genre")
	@Cache(region = "genres", usage = CacheConcurrencyStrategy.READ_ONLY)
	static class Genre {

		@Id
		long id;

	}

}
