package io.clusterboot.spring.autoconfigure.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.CacheLoader;
import io.clusterboot.internal.spring.report.ReplicaReport.Group;
import io.clusterboot.spring.autoconfigure.bucket4j.ClusterBucket4jAutoConfiguration;
import io.clusterboot.spring.autoconfigure.websocket.ClusterWebSocketAutoConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionOperations;

import static io.clusterboot.spring.autoconfigure.report.HintsTests.hintIds;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.CLUSTER;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.openIds;
import static io.clusterboot.spring.autoconfigure.report.ReplicaChecksTests.report;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pastes all properties that the replica report suggests into the file of an application,
 * and starts it again.
 */
@Tag("long")
class PastedAdviceTests {

	/** The text between backticks, unless it is for another database. */
	private static final Pattern LINE = Pattern.compile("(?<!On PostgreSQL, also set )`([a-z][\\w.-]+=[^`]*)`");

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner().withConfiguration(CLUSTER)
		.withConfiguration(AutoConfigurations.of(CacheAutoConfiguration.class, ClusterBucket4jAutoConfiguration.class,
				ClusterWebSocketAutoConfiguration.class))
		.withInitializer(new ConfigDataApplicationContextInitializer())
		.withPropertyValues("clusterboot.port=0");

	private final WebApplicationContextRunner caching = this.runner.withBean(Catalog.class);

	@TempDir
	Path directory;

	@Test
	void allLinesWorkTogether() throws IOException {
		Outcome outcome = paste(this.caching.withUserConfiguration(WebChecksTests.Broker.class, Stores.class),
				"spring.cache.type=caffeine", "spring.modulith.republish-outstanding-events-on-restart=true");
		assertThat(outcome.before()).containsExactlyInAnyOrder("cache:prices", "cache:stock", "quartz:nightly",
				"modulith-republication", "websocket-broker");
		assertThat(outcome.after()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "simple", "caffeine" })
	void lineOmitsACacheThatAFixedListLacks(String type) throws IOException {
		Outcome outcome = paste(this.caching, "spring.cache.type=" + type, "spring.cache.cache-names=prices");
		assertThat(outcome.before()).containsExactly("cache:prices");
		assertThat(outcome.after()).isEmpty();
	}

	@Test
	void lineSurvivesTheSyntaxAndTheEncodingOfTheFile() throws IOException {
		List<String> names = List.of("eu,us", "größe", "a\\b", "${tenant}", " padded ", "two\nlines", "back`tick",
				"a=b:c#d");
		Outcome outcome = paste(this.caching, (context) -> names.forEach(context.getBean(CacheManager.class)::getCache),
				"spring.cache.type=simple");
		assertThat(outcome.before()).hasSize(names.size() + 2);
		assertThat(outcome.after()).isEmpty();
	}

	@Test
	void lineForANameWithoutAsciiCoversNoOtherCache() throws IOException {
		Outcome outcome = paste(this.caching.withBean(CacheManager.class, () -> new ConcurrentMapCacheManager("цены")));
		assertThat(outcome.lines()).containsExactly("clusterboot.cache.names=\\u0446\\u0435\\u043d\\u044b");
		assertThat(outcome.after()).isEmpty();
	}

	@Test
	void noLineListsACacheThatWouldFailTheStart() throws IOException {
		CacheLoader<Object, Object> loader = (key) -> key;
		for (Outcome outcome : List.of(
				paste(this.caching, "spring.cache.type=caffeine", "spring.cache.caffeine.spec=weakKeys"),
				paste(this.caching.withBean(CacheLoader.class, () -> loader), "spring.cache.type=caffeine"),
				paste(this.caching.withBean(ReplicaChecksTests.FinalCaches.class)),
				paste(this.caching.withBean(ManagerThatIsNoBean.class), "spring.cache.type=none"))) {
			assertThat(outcome.lines()).isEmpty();
			assertThat(outcome.before()).containsExactly("cache:prices", "cache:stock");
		}
	}

	@Test
	void lineListsTheCachesThatAFinalManagerTakesFromABean() throws IOException {
		Outcome outcome = paste(this.caching.withUserConfiguration(Delegation.class));
		assertThat(outcome.before()).containsExactly("cache:prices", "cache:stock");
		assertThat(outcome.after()).isEmpty();
	}

	@Test
	void lineForACacheOfBucketsProvidesTheSharedOnes() throws IOException {
		Outcome outcome = paste(this.caching, "spring.cache.type=caffeine", "spring.cache.cache-names=buckets,prices",
				"bucket4j.filters[0].cache-name=buckets");
		assertThat(outcome.lines()).containsExactly("clusterboot.cache.names=prices",
				"clusterboot.bucket4j.enabled=true");
		assertThat(outcome.after()).as("until the code uses them").containsExactly("cache:buckets");
		withFile(this.caching, outcome.lines()).withPropertyValues("spring.cache.type=simple")
			.run((context) -> assertThat(context).hasSingleBean(ProxyManager.class));
	}

	private Outcome paste(WebApplicationContextRunner application, String... properties) throws IOException {
		return paste(application, (context) -> {
		}, properties);
	}

	private Outcome paste(WebApplicationContextRunner application, Consumer<ApplicationContext> use,
			String... properties) throws IOException {
		Outcome outcome = new Outcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
		List<String> file = new ArrayList<>(List.of(properties));
		withFile(application, file).run((context) -> {
			use.accept(context);
			outcome.before().addAll(allIds(context));
			Stream.concat(report(context).open().stream(), report(context).hints().stream())
				.map(Group::remedy)
				.flatMap((remedy) -> LINE.matcher(remedy).results())
				.forEach((line) -> outcome.lines().add(line.group(1)));
		});
		file.addAll(outcome.lines());
		withFile(application, file).run((context) -> {
			assertThat(context).as("with %s", outcome.lines()).hasNotFailed();
			use.accept(context);
			outcome.after().addAll(allIds(context));
		});
		return outcome;
	}

	private static List<String> allIds(ApplicationContext context) {
		return Stream.concat(openIds(context).stream(), hintIds(context).stream()).toList();
	}

	private WebApplicationContextRunner withFile(WebApplicationContextRunner application, List<String> lines)
			throws IOException {
		Path file = Files.write(Files.createTempFile(this.directory, "application", ".properties"), lines);
		return application.withPropertyValues("spring.config.location=" + file.toUri());
	}

	/** The ids before and after the lines were pasted. */
	private record Outcome(List<String> before, List<String> lines, List<String> after) {
	}

	@EnableCaching
	static class Catalog {

		@Cacheable("prices")
		public int price() {
			return 1;
		}

		@Cacheable("stock")
		public int stock() {
			return 1;
		}

	}

	static class ManagerThatIsNoBean implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

	}

	static class Delegation {

		@Bean(defaultCandidate = false)
		ConcurrentMapCacheManager local() {
			return new ConcurrentMapCacheManager("prices", "stock");
		}

		@Bean
		CacheManager delegating(ApplicationContext context) {
			return new Delegating(context.getBean("local", CacheManager.class));
		}

	}

	record Delegating(CacheManager target) implements CacheManager {

		@Override
		public Cache getCache(String name) {
			return this.target.getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			return this.target.getCacheNames();
		}

	}

	static class Stores {

		@Bean
		EmbeddedDatabase database() {
			return new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
				.generateUniqueName(true)
				.addScript("org/quartz/impl/jdbcjobstore/tables_h2.sql")
				.build();
		}

		/** Its tables alone do not keep two replicas from firing a trigger. */
		@Bean
		SchedulerFactoryBean nightly(EmbeddedDatabase database, Environment environment) {
			Properties properties = new Properties();
			Binder.get(environment)
				.bind("org", Bindable.mapOf(String.class, String.class))
				.ifBound((values) -> values.forEach((key, value) -> properties.setProperty("org." + key, value)));
			SchedulerFactoryBean factory = new SchedulerFactoryBean();
			factory.setDataSource(database);
			factory.setQuartzProperties(properties);
			ScheduleChecksTests.addTrigger(factory);
			return factory;
		}

		@Bean
		JdbcIndexedSessionRepository sessions(EmbeddedDatabase database) {
			JdbcIndexedSessionRepository sessions = new JdbcIndexedSessionRepository(new JdbcTemplate(database),
					TransactionOperations.withoutTransaction());
			sessions.setCleanupCron("-");
			return sessions;
		}

	}

}
