package com.example.prices;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.spring.test.AutoConfigureTestCluster;
import io.clusterboot.spring.test.TestCluster;
import io.clusterboot.spring.test.TestMember;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicSubscription;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("slow")
@DirtiesContext
@SpringBootTest(
		properties = { PricesApplication.CACHES, PricesApplication.DESTINATIONS, "clusterboot.bucket4j.enabled=true" })
@AutoConfigureTestCluster
@TestMethodOrder(OrderAnnotation.class)
class PriceEventTests {

	@Autowired
	private TestCluster cluster;

	@Autowired
	private ApplicationEventPublisher events;

	@Test
	void eachMemberReceivesTheEvent() {
		this.events.publishEvent(new PriceChanged("ACME"));
		for (TestMember member : this.cluster.members()) {
			await().until(() -> member.getBean(Ticker.class).hasChanged("ACME"));
		}
	}

	@Test
	void aMemberReceivesWhatWasPublishedDuringAShortPartition() {
		TestMember member = this.cluster.others().get(0);
		this.cluster.partition(member);
		this.events.publishEvent(new PriceChanged("CUT"));
		assertThat(member.getBean(Ticker.class).hasChanged("CUT")).isFalse();
		this.cluster.heal();
		await().until(() -> member.getBean(Ticker.class).hasChanged("CUT"));
	}

	@Test
	@Order(Integer.MAX_VALUE) // saves the restart for the next test
	void aCrashIsAGap() {
		Ticker ticker = this.cluster.self().getBean(Ticker.class);
		TestMember member = this.cluster.others().get(1);
		member.context().publishEvent(new PriceChanged("LAST"));
		await().until(() -> ticker.hasChanged("LAST"));
		ticker.gaps().clear();
		this.cluster.crash(member);
		await().atMost(Duration.ofSeconds(30)).until(() -> ticker.gaps().contains(member.address()));
	}

	@Test
	void awaitUpWaitsForNewSubscriptions() {
		List<String> received = new CopyOnWriteArrayList<>();
		try (TopicSubscription subscription = news(this.cluster.others().get(0)).subscribe(received::add)) {
			this.cluster.awaitUp();
			assertThat(subscription.ready()).isDone();
			news(this.cluster.self()).publish("open");
			await().until(() -> received.contains("open"));
		}
	}

	@Test
	void anEvictionReachesAnotherMember() {
		TestMember member = this.cluster.others().get(0);
		assertThat(prices(member).get("ACME", () -> 1)).isOne();
		prices(this.cluster.self()).evict("ACME");
		await().atMost(Duration.ofSeconds(5)).until(() -> prices(member).get("ACME") == null);
	}

	@Test
	void aStompMessageReachesASessionOfAnotherMember() {
		List<String> destinations = new CopyOnWriteArrayList<>();
		TestMember member = this.cluster.others().get(0);
		for (SimpMessageType type : List.of(SimpMessageType.CONNECT, SimpMessageType.SUBSCRIBE)) {
			SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(type);
			headers.setSessionId("browser");
			headers.setSubscriptionId("1");
			headers.setDestination("/topic/prices");
			member.getBean(SimpleBrokerMessageHandler.class)
				.handleMessage(MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders()));
		}
		member.context()
			.getBean("clientOutboundChannel", SubscribableChannel.class)
			.subscribe((message) -> destinations.add(SimpMessageHeaderAccessor.getDestination(message.getHeaders())));
		this.cluster.self().getBean(SimpMessagingTemplate.class).convertAndSend("/topic/prices", "1");
		await().until(() -> destinations.contains("/topic/prices"));
	}

	@RepeatedTest(2)
	void eachTestBeginsWithFullBuckets() {
		QuoteLimit own = this.cluster.self().getBean(QuoteLimit.class);
		QuoteLimit other = this.cluster.others().get(0).getBean(QuoteLimit.class);
		for (int i = 0; i < 100; i++) {
			assertThat(own.admits("ann")).isTrue();
		}
		assertThat(other.admits("ann")).isFalse();
	}

	private static Cache prices(TestMember member) {
		return member.getBean(CacheManager.class).getCache("prices");
	}

	private static Topic<String> news(TestMember member) {
		return member.getBean(ClusterTopics.class).topic("news", String.class);
	}

}
