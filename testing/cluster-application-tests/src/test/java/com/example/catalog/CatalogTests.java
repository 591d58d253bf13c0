package com.example.catalog;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.bucket4j.ClusterBucket4jAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.events.ClusterEventsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.hibernate.ClusterHibernateAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.websocket.ClusterWebSocketAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Runs the examples of the reference on caches, Hibernate, events, WebSocket and rate
 * limits with two replicas.
 */
@Tag("slow")
class CatalogTests {

	private final EmbeddedDatabase database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
		.generateUniqueName(true)
		.build();

	private final JdbcClient jdbc = JdbcClient.create(this.database);

	@AfterEach
	void closeDatabase() {
		this.database.shutdown();
	}

	@Test
	void whatOneReplicaDoesReachesTheOther() {
		this.jdbc.sql("""
				create table price (item varchar primary key, cents int);
				insert into price values ('tea', 300), ('coffee', 400);
				create table stock (item varchar primary key, units int);
				insert into stock values ('tea', 10);
				create table Country (code varchar primary key, taxRate int);
				insert into Country values ('DE', 19);
				create table blocked_user (name varchar primary key)""").update();
		replica().run((first) -> replica()
			.withPropertyValues("clusterboot.seed-nodes=" + first.getBean(Cluster.class).self().address())
			.run((second) -> {
				awaitReadiness(first);
				awaitReadiness(second);
				assertThatAPriceIsEvicted(first.getBean(Prices.class), second.getBean(Prices.class));
				assertThatStockIsEvicted(first.getBean(Stock.class), second.getBean(Stock.class));
				assertThatARegionIsEmptied(first.getBean(Countries.class), second);
				assertThatAnEventArrives(first.getBean(BlockedUsers.class), second.getBean(BlockedUsers.class));
				assertThatABrowserIsReached(first, second);
				assertThatTheLimitIsShared(first.getBean(SearchLimit.class), second.getBean(SearchLimit.class));
			}));
	}

	private void assertThatAPriceIsEvicted(Prices first, Prices second) {
		this.jdbc.sql("update price set cents = 0").update();
		assertThat(second.find("tea")).as("the price from the warm-up").isEqualTo(300);
		first.change("tea", 350);
		await().atMost(Patience.LIMIT).until(() -> second.find("tea") == 350);
	}

	private static void assertThatStockIsEvicted(Stock first, Stock second) {
		assertThat(second.find("tea")).isEqualTo(10);
		first.change("tea", 9);
		await().atMost(Patience.LIMIT).until(() -> second.find("tea") == 9);
	}

	private static void assertThatARegionIsEmptied(Countries first, ApplicationContext replica) {
		Countries second = replica.getBean(Countries.class);
		await().atMost(Patience.LIMIT)
			.until(() -> second.taxRate("DE") == 19
					&& replica.getBean(EntityManagerFactory.class).getCache().contains(Countries.Country.class, "DE"));
		first.changeTaxRate("DE", 20);
		await().atMost(Patience.LIMIT).until(() -> second.taxRate("DE") == 20);
	}

	private static void assertThatAnEventArrives(BlockedUsers first, BlockedUsers second) {
		first.block("ann");
		assertThat(first.contains("ann")).isTrue();
		await().atMost(Patience.LIMIT).until(() -> second.contains("ann"));
	}

	private static void assertThatABrowserIsReached(ApplicationContext first, ApplicationContext second) {
		Queue<String> received = new ConcurrentLinkedQueue<>();
		second.getBean("clientOutboundChannel", SubscribableChannel.class)
			.subscribe((message) -> received.add(new String((byte[]) message.getPayload(), StandardCharsets.UTF_8)));
		SimpleBrokerMessageHandler broker = second.getBean(SimpleBrokerMessageHandler.class);
		broker.handleMessage(frame("reader", SimpMessageType.CONNECT, null, ""));
		broker.handleMessage(frame("reader", SimpMessageType.SUBSCRIBE, "/topic/room", ""));
		first.getBean("clientInboundChannel", MessageChannel.class)
			.send(frame("writer", SimpMessageType.MESSAGE, "/app/say", "Hello"));
		await().atMost(Patience.LIMIT).until(() -> received.contains("Hello"));
	}

	private static Message<byte[]> frame(String session, SimpMessageType type, String destination, String body) {
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(type);
		headers.setSessionId(session);
		headers.setSessionAttributes(new HashMap<>());
		headers.setSubscriptionId("1");
		if (destination != null) {
			headers.setDestination(destination);
		}
		return MessageBuilder.createMessage(body.getBytes(StandardCharsets.UTF_8), headers.getMessageHeaders());
	}

	private static void assertThatTheLimitIsShared(SearchLimit first, SearchLimit second) {
		assertThat(List.of(first.allows("ann"), second.allows("ann"), first.allows("ann"), second.allows("ann")))
			.containsExactly(true, true, true, false);
	}

	private static void awaitReadiness(ConfigurableApplicationContext replica) {
		await().atMost(Patience.LIMIT)
			.until(() -> replica.getBean(Cluster.class)
				.state()
				.members()
				.stream()
				.filter((member) -> member.status() == MemberStatus.UP)
				.count() == 2);
		await().atMost(Patience.LIMIT).until(replica.getBean(DefaultClusterTopics.class).ready()::isDone);
		replica.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], replica, Duration.ZERO));
	}

	/** With this staleness, only an eviction can end a value during the test. */
	private WebApplicationContextRunner replica() {
		return new WebApplicationContextRunner().withInitializer(PatientDefaults::applyTo)
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
					ClusterCacheAutoConfiguration.class, ClusterHibernateAutoConfiguration.class,
					ClusterEventsAutoConfiguration.class, ClusterWebSocketAutoConfiguration.class,
					ClusterBucket4jAutoConfiguration.class))
			.withPropertyValues("clusterboot.port=0", "clusterboot.host=127.0.0.1", "spring.application.name=catalog",
					"clusterboot.cache.names=prices,stock", "clusterboot.cache.max-staleness=5m",
					"clusterboot.hibernate.enabled=true", "clusterboot.websocket.destinations=/topic/**,/user/**",
					"clusterboot.bucket4j.enabled=true", "clusterboot.timeout-factor=4")
			.withBean(JdbcClient.class, () -> this.jdbc)
			.withBean(LocalContainerEntityManagerFactoryBean.class, this::entityManagerFactory)
			.withUserConfiguration(Catalog.class);
	}

	private LocalContainerEntityManagerFactoryBean entityManagerFactory() {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.database);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(Countries.Country.class.getName()));
		// Replicas in one JVM would otherwise share the default manager
		factory.setJpaPropertyMap(
				Map.of("hibernate.javax.cache.cache_manager", new CaffeineCachingProvider().getCacheManager()));
		return factory;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	@EnableTransactionManagement
	@Import({ Prices.class, PriceWarmUp.class, Stock.class, Countries.class, BlockedUsers.class, Chat.class,
			SearchLimit.class })
	static class Catalog {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager("prices", "stock");
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

	}

}
