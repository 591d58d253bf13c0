package io.clusterboot.spring.autoconfigure.websocket;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import com.example.contract.Members;
import com.example.contract.websocket.Browser;
import com.example.contract.websocket.Chat;
import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicFormat;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.topics.TopicGapEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.SessionRepository;
import org.springframework.util.AntPathMatcher;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterWebSocketAutoConfiguration} with different brokers.
 */
@Tag("slow")
class ClusterWebSocketAutoConfigurationTests {

	private static final String TOPICS = "clusterboot.websocket.destinations=/topic/**";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Chat.Node.class)
		.withPropertyValues("clusterboot.port=0");

	private final Members members = new Members();

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void opensNoTopicWithoutDestinations() {
		withBroker(Chat.class).run((context) -> {
			assertThat(context.getBean(DefaultClusterTopics.class).statistics()).isEmpty();
			assertThat(context.getBean(SimpUserRegistry.class)).isExactlyInstanceOf(DefaultSimpUserRegistry.class);
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void keepsARegistryOfTheApplicationAndWarns(CapturedOutput output) {
		SimpUserRegistry own = new DefaultSimpUserRegistry() {
		};
		withBroker(Chat.class).withPropertyValues(TOPICS)
			.withBean("own", SimpUserRegistry.class, () -> own, (definition) -> definition.setPrimary(true))
			.run((context) -> assertThat(context.getBean(SimpUserRegistry.class)).isSameAs(own));
		assertThat(output).contains("SimpUserRegistry is not shared with other members");
	}

	@Test
	void brokerStaysLocalIfTheClusterIsDisabled() {
		withBroker(Chat.class).withPropertyValues(TOPICS, "clusterboot.enabled=false").run((context) -> {
			Browser browser = new Browser(context, "ann", "/topic/news");
			browser.send("/topic/news", "hello");
			assertThat(browser.nextBody()).isEqualTo("hello");
		});
	}

	@Test
	void failsWithoutBroker() {
		assertFails(this.runner.withPropertyValues(TOPICS), "@EnableWebSocketMessageBroker");
	}

	@Test
	void leavesTheSessionRepositoryAloneIfLogoutsCloseNothing() {
		withSessions(this.runner).withPropertyValues("clusterboot.websocket.close-on-logout=false")
			.run((context) -> assertThat(context.getBean(SessionRepository.class))
				.isExactlyInstanceOf(MapSessionRepository.class));
	}

	@Test
	void startsByDefaultWithAFinalRepositoryAndNoEndpoint() {
		this.runner.withBean(FinalRepository.class)
			.run((context) -> assertThat(context).hasSingleBean(FinalRepository.class));
	}

	@Test
	void failsIfALogoutCannotCloseSockets() {
		ApplicationContextRunner closing = this.runner.withPropertyValues("clusterboot.websocket.close-on-logout=true");
		assertLogoutsFail(closing.withClassLoader(new FilteredClassLoader(SessionRepository.class)),
				"needs Spring Session");
		assertLogoutsFail(closing, "needs a SessionRepository");
		assertLogoutsFail(withSessions(closing), "needs an endpoint");
		assertLogoutsFail(closing.withPropertyValues("clusterboot.websocket.session-check-interval=0s"),
				"must be between 1s and 10m");
	}

	private static ApplicationContextRunner withSessions(ApplicationContextRunner runner) {
		return runner.withBean(MapSessionRepository.class, () -> new MapSessionRepository(new HashMap<>()));
	}

	private static void assertLogoutsFail(ApplicationContextRunner runner, String reason) {
		runner.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageContaining(reason));
	}

	@Test
	void failsWithBrokerRelay() {
		assertFails(withBroker(Relay.class).withPropertyValues(TOPICS), "broker relay");
	}

	@Test
	void failsWithoutMessaging() {
		assertFails(withBroker(Chat.class).withPropertyValues(TOPICS, "clusterboot.messaging.enabled=false"),
				"clusterboot.messaging.enabled=false");
	}

	@Test
	void failsWithDestinationOfControllers() {
		assertFails(withBroker(Chat.class).withPropertyValues("clusterboot.websocket.destinations[0]=/app/**"),
				"'/app/**' matches no destination");
	}

	@Test
	void usesTheUserPrefixAndMatcherOfTheBroker() throws Exception {
		String destinations = "clusterboot.websocket.destinations=/topic/price.*,/private/**";
		ApplicationContext first = start(Dots.class, destinations);
		ApplicationContext second = start(Dots.class, destinations);
		Chat.awaitReady(this.nodes);
		Browser browser = new Browser(second, "a/b@shop.org", "/topic/price.**", "/private/queue/mail");
		Browser otherTab = new Browser(second, "a/b@shop.org", "/private/queue/mail");
		template(first).convertAndSend("/topic/price.eur.old", "local");
		template(first).convertAndSend("/topic/price.eur", "price");
		template(first).convertAndSendToUser("a/b@shop.org", "/queue/mail", "end");
		assertThat(browser.readUntil("end")).containsExactly("price");
		assertThat(otherTab.readUntil("end")).isEmpty();
	}

	@Test
	void servesABrokerThatTreatsUserDestinationsAsItsOwn() throws Exception {
		String destinations = "clusterboot.websocket.destinations=/user/**";
		ApplicationContext first = start(UsersInBroker.class, destinations);
		ApplicationContext second = start(UsersInBroker.class, destinations);
		Chat.awaitReady(this.nodes);
		Browser browser = new Browser(second, null, "/user/ann/inbox");
		template(first).convertAndSendToUser("ann", "/inbox", "hello");
		template(first).convertAndSendToUser("ann", "/inbox", "end");
		assertThat(browser.readUntil("end")).containsExactly("hello");
	}

	@Test
	void keepsTheOrderOfABrokerChannelWithOneThreadOnAMemberWithManyThreads() throws Exception {
		ApplicationContext first = start(OneBrokerThread.class, TOPICS);
		Browser browser = new Browser(start(ManyBrokerThreads.class, TOPICS), null, "/topic/news");
		Chat.awaitReady(this.nodes);
		// Spring closes a session that is more than 512 KB behind.
		List<String> texts = IntStream.range(0, 2000).mapToObj(String::valueOf).toList();
		texts.forEach((text) -> template(first).convertAndSend("/topic/news", text));
		template(first).convertAndSend("/topic/news", "end");
		assertThat(browser.readUntil("end")).isEqualTo(texts);
	}

	@Test
	void reachesOnlyMembersWithTheSameApplicationName() throws Exception {
		String name = "spring.application.name=" + "Bücher & mehr ".repeat(30);
		ApplicationContext first = start(Chat.class, TOPICS, name + 1);
		Browser same = new Browser(start(Chat.class, TOPICS, name + 1), null, "/topic/news");
		Browser other = new Browser(start(Chat.class, TOPICS, name + 2), null, "/topic/news");
		Chat.awaitReady(this.nodes);
		template(first).convertAndSend("/topic/news", "hello");
		assertThat(same.nextBody()).isEqualTo("hello");
		other.send("/topic/news", "end");
		assertThat(other.readUntil("end")).isEmpty();
		assertThat(topicNames(this.nodes.get(2))).hasSize(2).doesNotContainAnyElementsOf(topicNames(first));
	}

	@Test
	void servesItsOwnBrowsersAfterItHasLeft() throws Exception {
		ApplicationContext node = start(Chat.class, TOPICS);
		Chat.awaitReady(this.nodes);
		Browser browser = new Browser(node, null, "/topic/news");
		// The order of a shutdown, during which the broker still runs.
		node.getBean(DefaultClusterTopics.class).finish().join();
		node.getBean(Cluster.class).leave().join();
		template(node).convertAndSend("/topic/news", "template");
		browser.send("/topic/news", "end");
		assertThat(browser.readUntil("end")).containsExactly("template");
	}

	@Test
	void publishesAGapAsAnEvent() throws Exception {
		ApplicationContext first = start(Gaps.class, TOPICS, "spring.application.name=shop");
		ApplicationContext second = start(Chat.class);
		Chat.awaitReady(this.nodes);
		second.getBean(DefaultClusterTopics.class).toOthers("clusterboot.websocket.shop", new Malformed()).publish("");
		await().atMost(Duration.ofSeconds(20))
			.untilAsserted(() -> assertThat(first.getBean(Gaps.class).gaps).extracting(TopicGapEvent::topic)
				.containsExactly("clusterboot.websocket.shop"));
	}

	private ApplicationContext start(Class<? extends Chat> chat, String... properties) {
		ConfigurableApplicationContext node = Chat.start(this.members, chat, properties);
		this.nodes.add(node);
		return node;
	}

	private static List<String> topicNames(ApplicationContext node) {
		return node.getBean(DefaultClusterTopics.class).statistics().stream().map(TopicStatistics::name).toList();
	}

	private static SimpMessagingTemplate template(ApplicationContext node) {
		return node.getBean(SimpMessagingTemplate.class);
	}

	private ApplicationContextRunner withBroker(Class<? extends Chat> chat) {
		return this.runner.withUserConfiguration(Chat.Broker.class, chat);
	}

	private static void assertFails(ApplicationContextRunner runner, String reason) {
		runner.run((context) -> assertThat(context).getFailure()
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageStartingWith("clusterboot.websocket.destinations: ")
			.hasMessageContaining(reason));
	}

	static class Relay extends Chat {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.enableStompBrokerRelay("/topic").setAutoStartup(false);
		}

	}

	static class Dots extends Chat {

		/** With the order of receipt, Spring 7.0 serves only one session of a user. */
		@Override
		public void registerStompEndpoints(StompEndpointRegistry registry) {
			registry.addEndpoint("/stomp");
		}

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			super.configureMessageBroker(registry);
			registry.setPathMatcher(new AntPathMatcher(".")).setUserDestinationPrefix("/private");
		}

	}

	static class UsersInBroker extends Chat {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			registry.setPreservePublishOrder(true).enableSimpleBroker();
		}

	}

	static class OneBrokerThread extends Chat {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			super.configureMessageBroker(registry);
			registry.configureBrokerChannel().taskExecutor(new ThreadPoolTaskExecutor());
		}

	}

	static class ManyBrokerThreads extends Chat {

		@Override
		public void configureMessageBroker(MessageBrokerRegistry registry) {
			super.configureMessageBroker(registry);
			registry.configureBrokerChannel().taskExecutor().corePoolSize(8);
		}

	}

	static class Gaps extends Chat {

		private final List<TopicGapEvent> gaps = new CopyOnWriteArrayList<>();

		@EventListener
		void onGap(TopicGapEvent gap) {
			this.gaps.add(gap);
		}

	}

	private static final class Malformed implements TopicFormat<String> {

		@Override
		public String typeOf(String message) {
			return "stomp";
		}

		@Override
		public byte[] encode(String message) {
			return new byte[] { 1 };
		}

		@Override
		public String decode(String type, byte[] payload) {
			return null;
		}

	}

	static final class FinalRepository extends MapSessionRepository {

		FinalRepository() {
			super(new HashMap<>());
		}

	}

}
