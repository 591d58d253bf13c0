package io.clusterboot.spring.autoconfigure.websocket;

import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import com.example.contract.Members;
import com.example.contract.websocket.Chat;
import io.clusterboot.Cluster;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.TopicStatistics;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.user.DefaultUserDestinationResolver;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;
import org.springframework.web.socket.messaging.SessionConnectedEvent;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;
import org.springframework.web.socket.messaging.SessionSubscribeEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the {@link SimpUserRegistry} while members come and go.
 */
@Tag("slow")
class UsersAcrossMembersTests {

	private static final int SESSIONS = 10_000;

	private final Members members = new Members();

	private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();

	@AfterEach
	void stop() {
		this.nodes.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void memberThatJoinsGetsMoreSessionsThanFitIntoAMessageAndForgetsThemWhenTheirMemberLeaves() throws Exception {
		ConfigurableApplicationContext first = start();
		ConfigurableApplicationContext busy = start();
		Chat.awaitReady(this.nodes);
		IntStream.range(0, SESSIONS).forEach((i) -> connect(busy, "user" + (i / 2), "session" + i));
		await().until(() -> registry(first).findSubscriptions((any) -> true).size() == SESSIONS);
		ConfigurableApplicationContext late = start();
		connect(late, "late", "late");
		for (ApplicationContext node : this.nodes) {
			await().until(() -> registry(node).getUserCount() == SESSIONS / 2 + 1);
			assertThat(registry(node).findSubscriptions((any) -> true)).hasSize(SESSIONS + 1);
		}
		busy.close();
		awaitUsers(first, "late");
		awaitUsers(late, "late");
		assertThat(first.getBean(DefaultClusterTopics.class).statistics()).extracting(TopicStatistics::gaps)
			.containsOnly(0L);
	}

	@Test
	void gapIsRepairedAndUsersOfAFrozenOrCrashedMemberDisappear() throws Exception {
		ApplicationContext seed = start();
		ApplicationContext other = start();
		Chat.awaitReady(this.nodes);
		connect(seed, "ann", "1");
		connect(other, "eve", "2");
		awaitUsers(other, "ann", "eve");
		awaitUsers(seed, "ann", "eve");
		// The local registry alone publishes nothing, as if these changes were lost.
		DefaultSimpUserRegistry local = (DefaultSimpUserRegistry) seed.getBean(DefaultUserDestinationResolver.class)
			.getSimpUserRegistry();
		local.onApplicationEvent(new SessionDisconnectEvent(this, frame("1"), "1", CloseStatus.NORMAL));
		local.onApplicationEvent(new SessionConnectedEvent(this, frame("3"), () -> "b\0b ü"));
		seed.getBean(DefaultClusterTopics.class).onOpened((topic) -> topic.sendGap());
		awaitUsers(other, "b\0b ü", "eve");
		ClusterRuntime process = (ClusterRuntime) seed.getBean(Cluster.class);
		process.suspend();
		try {
			awaitUsers(other, "eve");
			assertThat(other.getBean(Cluster.class).state().members()).as("a minority removes no member").hasSize(2);
		}
		finally {
			process.resume();
		}
		awaitUsers(other, "b\0b ü", "eve");
		process.close();
		awaitUsers(other, "eve");
	}

	private ConfigurableApplicationContext start() {
		ConfigurableApplicationContext node = Chat.start(this.members, Chat.class,
				"clusterboot.websocket.destinations=/user/**");
		this.nodes.add(node);
		return node;
	}

	private void connect(ApplicationContext node, String name, String session) {
		Principal user = () -> name;
		node.publishEvent(new SessionConnectedEvent(this, frame(session), user));
		node.publishEvent(new SessionSubscribeEvent(this, frame(session), user));
	}

	private static Message<byte[]> frame(String session) {
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
		headers.setSessionId(session);
		headers.setSubscriptionId("0");
		headers.setDestination("/user/queue/mail");
		return MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders());
	}

	private static SimpUserRegistry registry(ApplicationContext node) {
		return node.getBean(SimpUserRegistry.class);
	}

	private static void awaitUsers(ApplicationContext node, String... names) {
		await().untilAsserted(() -> assertThat(registry(node).getUsers()).extracting(SimpUser::getName)
			.containsExactlyInAnyOrder(names));
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(Duration.ofSeconds(60));
	}

}
