package com.example.contract.websocket;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.autoconfigure.metrics.ClusterTopicMetricsAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageDeliveryException;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscriptionMatcher;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.util.MimeTypeUtils;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests STOMP messages between two members. Ann has a browser on each of them, and Bob
 * has one on the second.
 */
class WebSocketContractTests {

	private static final String DESTINATIONS = "clusterboot.websocket.destinations=/topic/**,/queue/**,/user/**";

	private static final Members MEMBERS = new Members();

	private static ConfigurableApplicationContext first;

	private static ConfigurableApplicationContext second;

	private final List<Browser> browsers = new ArrayList<>();

	private final SimpMessagingTemplate template = first.getBean(SimpMessagingTemplate.class);

	private Browser annHere;

	private Browser annThere;

	private Browser bobThere;

	@BeforeAll
	static void start() throws Exception {
		first = Chat.start(MEMBERS, MeteredChat.class, DESTINATIONS + ",/local/first");
		second = Chat.start(MEMBERS, MeteredChat.class, DESTINATIONS + ",/local/second");
		Chat.awaitReady(List.of(first, second));
		List.of(first, second)
			.forEach((node) -> node.getBean(MeterBinder.class).bindTo(node.getBean(MeterRegistry.class)));
	}

	@AfterAll
	static void stop() {
		MEMBERS.close();
	}

	@BeforeEach
	void connect() throws Exception {
		this.annHere = browser(first, "ann");
		this.annThere = browser(second, "ann");
		this.bobThere = browser(second, "bob");
	}

	@AfterEach
	void disconnect() throws Exception {
		for (Browser browser : this.browsers) {
			browser.close();
		}
	}

	@Test
	void messageReachesEachBrowserOnceAndDoesNotReturn() throws Exception {
		this.template.convertAndSend("/topic/news", "hello");
		assertThat(this.bobThere.nextBody()).isEqualTo("hello");
		this.bobThere.send("/topic/news", "end");
		assertThat(this.annHere.readUntil("end")).containsExactly("hello");
		assertThat(this.annThere.readUntil("end")).containsExactly("hello");
	}

	@Test
	void repliesAndDirectMessagesOfABrowserKeepTheirOrder() throws Exception {
		List<String> texts = IntStream.range(0, 200).mapToObj(String::valueOf).toList();
		for (String text : texts) {
			this.annHere.send((text.hashCode() % 2 == 0) ? "/app/all" : "/topic/news", text);
		}
		assertReceived(texts, texts, texts);
	}

	@Test
	void membersReceiveOnlyWhatTheInterceptorsLetPass() throws Exception {
		for (String text : List.of("denied", "filtered", "rude")) {
			this.annHere.send("/topic/news", text);
			this.annHere.send("/user/bob/queue/mail", text);
		}
		assertReceived(List.of("censored"), List.of("censored"), List.of("censored", "censored"));
	}

	@Test
	void interceptorsSeeAMessageOnlyOnTheMemberThatSendsIt() throws Exception {
		int before = second.getBean(Chat.class).intercepted.get();
		this.template.convertAndSend("/topic/news", "hello");
		assertThat(this.bobThere.nextBody()).isEqualTo("hello");
		assertThat(second.getBean(Chat.class).intercepted).hasValue(before);
	}

	@Test
	void destinationIsSharedOnlyIfBothMembersListIt() throws Exception {
		this.template.convertAndSend("/local/first", "1");
		this.template.convertAndSend("/local/second", "2");
		assertReceived(List.of("1", "2"), List.of(), List.of());
	}

	@Test
	void userReceivesOneCopyOnEachConnection() throws Exception {
		long before = published(second);
		this.template.convertAndSendToUser("ann", "/queue/mail", "template");
		this.annHere.send("/app/me", "reply");
		assertReceived(List.of("template", "reply"), List.of("template", "reply"), List.of());
		assertThat(published(second)).as("copies for sessions are not published").isEqualTo(before);
	}

	@Test
	void userOfAnotherMemberReceivesMessages() throws Exception {
		this.template.convertAndSendToUser("bob", "/queue/mail", "template");
		assertThat(StompHeaderAccessor.wrap(this.bobThere.nextFrame()).getDestination()).isEqualTo("/user/queue/mail");
		this.annHere.send("/user/bob/queue/mail", "direct");
		assertReceived(List.of(), List.of(), List.of("direct"));
	}

	@Test
	void messageForOneSessionStaysOnItsMember() throws Exception {
		Browser guest = browser(first, null);
		long before = published(first);
		guest.send("/app/me", "reply");
		assertThat(guest.nextBody()).isEqualTo("reply");
		this.annHere.send("/app/here", "reply");
		this.annHere.send("/user/ann/queue/mail", "to itself");
		assertThat(this.annHere.readUntil("to itself")).containsExactly("reply");
		assertThat(published(first)).isEqualTo(before);
		assertReceived(List.of(), List.of(), List.of());
	}

	@Test
	void messageForASessionOfAnotherMemberReachesOnlyThatSession() throws Exception {
		Browser guest = browser(second, null);
		Browser otherTab = browser(second, "ann");
		awaitSessionsOfAnn(this.annHere, this.annThere, otherTab);
		sendToSession(guest.sessionId(), guest.sessionId(), "guest");
		sendToSession("ann", this.annThere.sessionId(), "by name");
		sendToSession(this.annThere.sessionId(), this.annThere.sessionId(), "by id");
		assertReceived(List.of(), List.of("by name", "by id"), List.of());
		assertThat(guest.readUntil("end")).containsExactly("guest");
		assertThat(otherTab.readUntil("end")).isEmpty();
	}

	@Test
	void messageForAnEndedOrForeignSessionReachesNoOtherSessionOfAnotherMember() throws Exception {
		sendToSession("bob", "ended", "late");
		sendToSession("bob", this.annThere.sessionId(), "not his");
		assertReceived(List.of(), List.of(), List.of());
	}

	@Test
	void messageWithTheSessionOfItsSenderReachesAnotherUser() throws Exception {
		sendToSession("bob", this.annHere.sessionId(), "from Ann");
		assertReceived(List.of(), List.of(), List.of("from Ann"));
	}

	@Test
	void registryFollowsTheSessionsAndSubscriptionsOfAllMembers() throws Exception {
		SimpUserRegistry registry = first.getBean("userRegistry", DefaultSimpUserRegistry.class);
		awaitSessionsOfAnn(this.annHere, this.annThere);
		this.bobThere.write("SUBSCRIBE\nid:7\ndestination:/topic/seven\n\n");
		SimpSubscriptionMatcher seven = (subscription) -> subscription.getDestination().equals("/topic/seven");
		await().until(() -> !registry.findSubscriptions(seven).isEmpty());
		assertThat(registry.findSubscriptions(seven)).singleElement().satisfies((subscription) -> {
			assertThat(subscription.getId()).isEqualTo("7");
			assertThat(subscription.getSession().getId()).isEqualTo(this.bobThere.sessionId());
			assertThat(subscription.getSession().getUser()).isEqualTo(registry.getUser("bob"));
		});
		assertThat(registry.getUserCount()).isEqualTo(2);
		assertThat(registry.getUser("ann").getPrincipal().getName()).isEqualTo("ann");
		assertThat(registry.getUser("bob").getPrincipal()).isNull();
		this.bobThere.write("UNSUBSCRIBE\nid:7\n\n");
		await().until(() -> registry.findSubscriptions(seven).isEmpty());
		this.browsers.remove(this.bobThere);
		this.bobThere.close();
		await().until(() -> registry.getUser("bob") == null);
		assertThat(registry.getUsers()).extracting(SimpUser::getName).containsExactly("ann");
	}

	@Test
	void memberCopiesAMessageOnlyForItsOwnSessions() throws Exception {
		awaitSessionsOfAnn(this.annHere, this.annThere);
		int before = first.getBean(Chat.class).intercepted.get();
		this.template.convertAndSendToUser("ann", "/queue/mail", "once");
		assertThat(first.getBean(Chat.class).intercepted).as("the message and one copy").hasValue(before + 2);
		assertReceived(List.of("once"), List.of("once"), List.of());
	}

	@Test
	void bytesAndHeadersArriveUnchanged() throws Exception {
		byte[] body = { 0, -1, -2, 10, 10, 0 };
		Map<String, Object> sent = Map.of("note", "a\n\nsubscription:x", "subscription", "other");
		this.template.convertAndSend("/topic/news", body, sent);
		Message<byte[]> frame = this.bobThere.nextFrame();
		StompHeaderAccessor headers = StompHeaderAccessor.wrap(frame);
		assertThat(frame.getPayload()).isEqualTo(body);
		assertThat(headers.getContentType()).isEqualTo(MimeTypeUtils.APPLICATION_OCTET_STREAM);
		assertThat(headers.getNativeHeader("note")).containsExactly("a\n\nsubscription:x");
		assertThat(headers.getNativeHeader("subscription")).containsExactly("/topic/news");
		assertThat(headers.getMessageId()).startsWith(this.bobThere.sessionId());
		assertThat(StompHeaderAccessor.wrap(this.annThere.nextFrame()).getMessageId())
			.startsWith(this.annThere.sessionId());
	}

	@Test
	void oversizedMessageFailsForItsSender() throws Exception {
		assertThatExceptionOfType(MessageDeliveryException.class)
			.isThrownBy(() -> this.template.convertAndSend("/topic/news", "x".repeat(640 * 1024)))
			.havingCause()
			.isInstanceOfSatisfying(UndeliveredException.class,
					(ex) -> assertThat(ex.reason()).isEqualTo(Reason.PAYLOAD_TOO_LARGE));
		assertReceived(List.of(), List.of(), List.of());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void oversizedMessageOfABrowserIsDroppedWithAWarning(CapturedOutput output) throws Exception {
		this.annHere.send("/topic/news", "x".repeat(65 * 1024));
		assertReceived(List.of(), List.of(), List.of());
		assertThat(output).contains("Dropped a WebSocket message: /topic/news");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	@Tag("slow")
	@Tag("patient")
	void listedPrefixSharesItsDestinationsOrWarnsThatItMissesThem(CapturedOutput output) throws Exception {
		String prefixes = "clusterboot.websocket.destinations=/local/,/topic,/queue/**";
		try (Members others = new Members()) {
			SimpMessagingTemplate sender = Chat.start(others, Chat.class, prefixes)
				.getBean(SimpMessagingTemplate.class);
			Browser bob = new Browser(Chat.start(others, Chat.class, prefixes), "bob", "/local/news");
			sender.convertAndSend("/local/news", "hello");
			assertThat(bob.nextBody()).isEqualTo("hello");
			sender.convertAndSend("/topic/news", "public");
			sender.convertAndSendToUser("bob", "/queue/mail", "private");
			assertThat(output).containsPattern("WARN .*/topic/news.*clusterboot.websocket.destinations")
				.containsPattern("WARN .*/user/queue/mail.*clusterboot.websocket.destinations");
		}
	}

	private void assertReceived(List<String> annHere, List<String> annThere, List<String> bobThere) throws Exception {
		this.annHere.send("/topic/news", "end");
		assertThat(this.annHere.readUntil("end")).as("Ann on the first member").isEqualTo(annHere);
		assertThat(this.annThere.readUntil("end")).as("Ann on the second member").isEqualTo(annThere);
		assertThat(this.bobThere.readUntil("end")).as("Bob on the second member").isEqualTo(bobThere);
	}

	private void sendToSession(String user, String session, String text) {
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
		headers.setSessionId(session);
		headers.setLeaveMutable(true);
		this.template.convertAndSendToUser(user, "/queue/mail", text, headers.getMessageHeaders());
	}

	private static void awaitSessionsOfAnn(Browser... browsers) {
		await().untilAsserted(() -> assertThat(first.getBean(SimpUserRegistry.class).getUser("ann").getSessions())
			.extracting(SimpSession::getId)
			.containsExactlyInAnyOrderElementsOf(Stream.of(browsers).map(Browser::sessionId).toList()));
	}

	private static long published(ApplicationContext node) {
		return (long) node.getBean(MeterRegistry.class)
			.find("clusterboot.topic.published")
			.tag("topic", (name) -> name.startsWith("clusterboot.websocket."))
			.functionCounter()
			.count();
	}

	private Browser browser(ApplicationContext node, String user) throws Exception {
		Browser browser = new Browser(node, user, "/topic/news", "/user/queue/mail", "/local/*");
		this.browsers.add(browser);
		return browser;
	}

	@Import(SimpleMeterRegistry.class)
	@ImportAutoConfiguration(ClusterTopicMetricsAutoConfiguration.class)
	static class MeteredChat extends Chat {

	}

}
