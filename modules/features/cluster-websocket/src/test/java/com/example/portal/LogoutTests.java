package com.example.portal;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

import com.example.portal.Visitor.Socket;
import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabase;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.session.Session;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.security.SpringSessionBackedSessionRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that sockets end with their HTTP session, on three members with Spring Session
 * JDBC.
 */
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith(OutputCaptureExtension.class)
class LogoutTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final int POLICY_VIOLATION = 1008;

	/** Tomcat drops a connection if it cannot send the status within 50 ms. */
	private static final int DROPPED = 1006;

	private static final String CONNECT = "CONNECT\naccept-version:1.2\n\n\0";

	private static EmbeddedDatabase database;

	/** Checks its sockets each second. */
	private static ConfigurableApplicationContext checking;

	/** After the first check of a socket, only a message closes it in time. */
	private static ConfigurableApplicationContext listening;

	/** Has the default settings. */
	private static ConfigurableApplicationContext ordinary;

	private final List<Socket> sockets = new ArrayList<>();

	@BeforeAll
	static void start() throws Exception {
		database = new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2)
			.setName("portal")
			.addScript("org/springframework/session/jdbc/schema-h2.sql")
			.build();
		checking = start("", "true", "1s");
		String seed = checking.getBean(Cluster.class).self().address().toString();
		listening = start(seed, "true", "10m");
		ordinary = start(seed, "", "1s");
		for (ApplicationContext member : List.of(checking, listening, ordinary)) {
			await().atMost(TIMEOUT)
				.until(() -> member.getBean(Cluster.class)
					.state()
					.members()
					.stream()
					.filter((other) -> other.status() == MemberStatus.UP)
					.count() == 3);
			member.getBean(DefaultClusterTopics.class).ready().get(30, TimeUnit.SECONDS);
		}
	}

	private static ConfigurableApplicationContext start(String seed, String closeOnLogout, String interval) {
		return SpringApplication.run(Portal.class, "--spring.config.location=classpath:com/example/portal/",
				"--spring.datasource.url=jdbc:h2:mem:portal", "--spring.datasource.username=sa",
				"--spring.grpc.server.enabled=false", "--server.address=127.0.0.1", "--server.port=0",
				"--server.shutdown=immediate", "--clusterboot.host=127.0.0.1", "--clusterboot.port=0",
				"--clusterboot.shutdown-delay=0s", "--clusterboot.seed-nodes=" + seed,
				"--clusterboot.websocket.close-on-logout=" + closeOnLogout,
				"--clusterboot.websocket.session-check-interval=" + interval);
	}

	@AfterEach
	void disconnect() {
		this.sockets.forEach(Socket::abort);
	}

	@AfterAll
	static void stop() {
		ordinary.close();
		listening.close();
		checking.close();
		database.shutdown();
	}

	@ParameterizedTest
	@ValueSource(strings = { "/logout", "/invalidate", "/forget", "/farewell" })
	void byDefaultALogoutClosesTheSocketsOnAllMembers(String logout) throws Exception {
		Visitor visitor = new Visitor().logIn(ordinary);
		Socket local = open(visitor, ordinary, "/stomp");
		Socket remote = open(visitor, listening, "/plain");
		visitor.post(ordinary, logout, "");
		assertClosed(local, remote);
	}

	@Test
	void byDefaultALoginOrAnExpiryClosesNoSocketButALaterLogoutDoes() throws Exception {
		Visitor guest = new Visitor();
		guest.post(ordinary, "/visit", "");
		Visitor migrated = new Visitor().logIn(ordinary);
		Visitor expired = new Visitor().logIn(ordinary);
		List<Socket> kept = new ArrayList<>();
		for (Visitor visitor : List.of(guest, migrated, expired)) {
			kept.add(open(visitor, ordinary, "/plain"));
		}
		List<String> ids = List.of(guest.sessionId(), migrated.sessionId());
		guest.logIn(ordinary).logIn(listening);
		migrated.post(ordinary, "/migrate", "");
		change("update spring_session set last_access_time = 0 where session_id = ?", expired);
		expired.post(ordinary, "/visit", "");
		assertThat(ids).doesNotContain(guest.sessionId(), migrated.sessionId());
		// A logout that follows them shows that their closings would have happened.
		Visitor later = new Visitor().logIn(listening);
		Socket last = open(later, ordinary, "/plain");
		later.post(listening, "/logout", "");
		assertClosed(last);
		for (Socket socket : kept) {
			assertThat(socket.ask("hello")).isNotNull();
		}
		assertThat(portal(ordinary).checks).hasValue(0);

		guest.post(listening, "/logout", "");
		repository(ordinary).deleteById(migrated.sessionId());
		assertClosed(kept.get(0), kept.get(1));
	}

	@Test
	void byDefaultALogoutDuringTheHandshakeClosesTheSocket() throws Exception {
		assertClosed(open(new Visitor().logIn(ordinary), ordinary, "/overtaken"));
	}

	@Test
	void logoutClosesEachKindOfSocketOnAllMembersAndNoneOfAnotherSession(CapturedOutput output) throws Exception {
		Visitor laptop = new Visitor().logIn(checking);
		String id = laptop.sessionId();
		int checks = portal(listening).checks.get();
		Socket phone = open(new Visitor().logIn(checking), listening, "/plain");
		Socket anonymous = open(new Visitor(), listening, "/plain");
		Socket stomp = open(laptop, listening, "/stomp");
		Socket plain = open(laptop, listening, "/plain");
		Socket sockJs = open(laptop, listening, "/sockjs/0/first/websocket");
		assertThat(laptop.post(listening, "/sockjs/0/second/xhr", "").body()).isEqualTo("o\n");
		assertThat(stomp.ask(CONNECT)).contains("CONNECTED", "user-name:ann");
		assertThat(plain.ask("hello")).isEqualTo("attributes {}");
		awaitChecks(listening, checks + 5);
		Socket local = open(laptop, checking, "/stomp");

		laptop.post(checking, "/logout", "");
		assertClosed(stomp, plain, sockJs, local);
		assertThat(this.sockets).anyMatch((socket) -> socket.closed.getNow(0) == POLICY_VIOLATION);
		Visitor again = new Visitor().logIn(checking);
		eventually(() -> again.post(listening, "/sockjs/0/second/xhr", "").body().startsWith("c["));
		plain.send("after the logout");
		assertThat(phone.ask("hello")).isNotNull();
		assertThat(anonymous.ask("hello")).isNotNull();
		assertThat(portal(listening).received).doesNotContain("after the logout");
		assertThat(output).doesNotContain(id);
	}

	@Test
	void invalidationAndDeletionCloseWithoutACheck() throws Exception {
		Visitor first = new Visitor().logIn(checking);
		Visitor second = new Visitor().logIn(checking);
		Visitor third = new Visitor().logIn(checking);
		int checks = portal(listening).checks.get();
		Socket invalidated = open(first, listening, "/plain");
		Socket deleted = open(second, listening, "/plain");
		Socket deletedHere = open(third, listening, "/plain");
		awaitChecks(listening, checks + 3);
		first.post(checking, "/invalidate", "");
		repository(checking).deleteById(second.sessionId());
		repository(listening).deleteById(third.sessionId());
		assertClosed(invalidated, deleted, deletedHere);
	}

	@Test
	void checksFindEachOtherEndAndKeepNoSessionAlive() throws Exception {
		Visitor guest = new Visitor();
		guest.post(checking, "/visit", "");
		List<Visitor> users = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			users.add(new Visitor().logIn(checking));
		}
		int checks = portal(checking).checks.get();
		Socket renamed = open(guest, checking, "/plain");
		List<Socket> ofUsers = new ArrayList<>();
		for (Visitor user : users) {
			ofUsers.add(open(user, checking, "/plain"));
		}
		awaitChecks(checking, checks + 6);
		Instant used = lastUse(users.get(4));

		guest.logIn(listening);
		change("delete from spring_session where session_id = ?", users.get(0));
		change("update spring_session set last_access_time = 0 where session_id = ?", users.get(1));
		// What a logout with invalidateHttpSession(false) does.
		change("delete from spring_session_attributes where session_primary_id in "
				+ "(select primary_id from spring_session where session_id = ?)", users.get(2));
		new SpringSessionBackedSessionRegistry<>(repository(listening)).getSessionInformation(users.get(3).sessionId())
			.expireNow();
		assertClosed(renamed, ofUsers.get(0), ofUsers.get(1), ofUsers.get(2), ofUsers.get(3));
		awaitChecks(checking, portal(checking).checks.get() + 1);
		assertThat(ofUsers.get(4).ask("hello")).isNotNull();
		assertThat(lastUse(users.get(4))).isEqualTo(used);
	}

	@Test
	void failedCheckWarnsWithoutTheIdAndIsRepeated(CapturedOutput output) throws Exception {
		Visitor visitor = new Visitor().logIn(checking);
		portal(checking).failure = "Cannot read " + visitor.sessionId();
		Socket socket = open(visitor, checking, "/plain");
		try {
			eventually(() -> output.getAll().contains("Cannot check the HTTP session of a WebSocket"));
			assertThat(output).contains("Cannot read ***").doesNotContain(visitor.sessionId());
			assertThat(socket.ask("hello")).isNotNull();
			change("delete from spring_session where session_id = ?", visitor);
		}
		finally {
			portal(checking).failure = null;
		}
		assertClosed(socket);
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void logoutOnANodeThatHasLeftSucceedsAndIsFoundByACheck() throws Exception {
		Visitor visitor = new Visitor().logIn(listening);
		Socket socket = open(visitor, checking, "/stomp");
		listening.getBean(Cluster.class).leave().get(30, TimeUnit.SECONDS);
		assertThat(visitor.post(listening, "/logout", "").statusCode()).isEqualTo(302);
		assertClosed(socket);
	}

	private Socket open(Visitor visitor, ApplicationContext member, String path) throws Exception {
		Socket socket = visitor.open(member, path);
		this.sockets.add(socket);
		return socket;
	}

	private static void assertClosed(Socket... sockets) {
		assertThat(sockets)
			.allSatisfy((socket) -> assertThat(socket.closed).succeedsWithin(TIMEOUT).isIn(POLICY_VIOLATION, DROPPED));
	}

	private static void awaitChecks(ApplicationContext member, int count) {
		eventually(() -> portal(member).checks.get() >= count);
	}

	private static void eventually(Callable<Boolean> condition) {
		await().atMost(TIMEOUT).until(condition);
	}

	private static void change(String sql, Visitor visitor) {
		assertThat(JdbcClient.create(database).sql(sql).param(visitor.sessionId()).update()).isPositive();
	}

	private static Instant lastUse(Visitor visitor) {
		Session session = repository(checking).findById(visitor.sessionId());
		return session.getLastAccessedTime();
	}

	private static JdbcIndexedSessionRepository repository(ApplicationContext member) {
		return member.getBean(JdbcIndexedSessionRepository.class);
	}

	private static Portal portal(ApplicationContext member) {
		return member.getBean(Portal.class);
	}

}
