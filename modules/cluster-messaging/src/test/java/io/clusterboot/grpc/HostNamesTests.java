package io.clusterboot.grpc;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.logging.Loggers;
import io.grpc.SynchronizationContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HostNames}.
 */
class HostNamesTests {

	private static final NodeId ORDERS = member("orders-0", 1);

	private static final List<InetAddress> FOUND = List.of(InetAddress.getLoopbackAddress());

	private final Logger logger = (Logger) LoggerFactory.getLogger(Loggers.NETWORK.getName());

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private final Queue<Runnable> lookUps = new ArrayDeque<>();

	private final AtomicInteger changes = new AtomicInteger();

	private final HostNames hosts = new HostNames(this::lookUp, this.lookUps::add,
			new SynchronizationContext((thread, failure) -> {
				throw new AssertionError(failure);
			}), this.changes::incrementAndGet);

	private boolean unknown;

	@BeforeEach
	void collectLog() {
		this.log.start();
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopCollecting() {
		this.logger.detachAppender(this.log);
	}

	@Test
	void anAddressNeedsNoLookUp() {
		assertThat(this.hosts.addresses(member("127.0.0.1", 1))).singleElement()
			.satisfies((address) -> assertThat(address.getHostAddress()).isEqualTo("127.0.0.1"));
		assertThat(this.hosts.addresses(member("::1", 1))).hasSize(1);
		assertThat(this.lookUps).isEmpty();
	}

	@Test
	void looksUpANameOnceInTheBackground() {
		assertThat(this.hosts.addresses(ORDERS)).isNull();
		assertThat(this.hosts.addresses(ORDERS)).isNull();
		assertThat(this.lookUps).hasSize(1);
		runLookUps();
		assertThat(this.changes).hasValue(1);
		assertThat(this.hosts.addresses(ORDERS)).isEqualTo(FOUND);
		assertThat(this.lookUps).isEmpty();
	}

	@Test
	void aLookUpWithTheSameAddressesIsNotReportedAsAChange() {
		this.hosts.addresses(ORDERS);
		runLookUps();
		this.hosts.refresh();
		assertThat(this.lookUps).hasSize(1);
		assertThat(this.hosts.addresses(ORDERS)).isNotEmpty();
		runLookUps();
		assertThat(this.changes).hasValue(1);
	}

	@Test
	void aNameThatIsNotFoundIsLookedUpAgain() {
		this.unknown = true;
		assertThat(this.hosts.addresses(ORDERS)).isNull();
		runLookUps();
		assertThat(this.changes).hasValue(1);
		assertThat(this.hosts.addresses(ORDERS)).isEmpty();
		assertThat(this.lookUps).hasSize(1);
	}

	@Test
	void anUnknownNameIsReportedOnlyOnceTheMemberIsNeeded() {
		this.unknown = true;
		this.hosts.prefetch(ORDERS);
		runLookUps();
		assertThat(this.log.list).noneMatch(HostNamesTests::isUnknownName);
		this.hosts.prefetch(ORDERS);
		assertThat(this.hosts.addresses(ORDERS)).isNull();
		runLookUps();
		assertThat(this.log.list).filteredOn(HostNamesTests::isUnknownName).hasSize(1);
	}

	@Test
	void aPrefetchedMemberIsKnownAtOnce() {
		this.hosts.prefetch(ORDERS);
		runLookUps();
		assertThat(this.hosts.addresses(ORDERS)).isEqualTo(FOUND);
	}

	@Test
	void aFailedLookUpKeepsTheKnownAddresses() {
		this.hosts.addresses(ORDERS);
		runLookUps();
		this.unknown = true;
		this.hosts.refresh();
		runLookUps();
		assertThat(this.hosts.addresses(ORDERS)).isEqualTo(FOUND);
		assertThat(this.changes).hasValue(1);
	}

	@Test
	void theNextIncarnationDoesNotInheritTheAddresses() {
		this.hosts.addresses(ORDERS);
		runLookUps();
		assertThat(this.hosts.addresses(member("orders-0", 2))).isNull();
	}

	@Test
	void aRemovedMemberIsNotLookedUpAgain() {
		this.hosts.addresses(ORDERS);
		runLookUps();
		this.hosts.refresh();
		this.hosts.forget(ORDERS);
		runLookUps();
		this.hosts.refresh();
		assertThat(this.lookUps).isEmpty();
	}

	private List<InetAddress> lookUp(NodeAddress address) throws UnknownHostException {
		if (this.unknown) {
			throw new UnknownHostException(address.host());
		}
		return FOUND;
	}

	private void runLookUps() {
		while (!this.lookUps.isEmpty()) {
			this.lookUps.remove().run();
		}
	}

	private static boolean isUnknownName(ILoggingEvent line) {
		return line.getFormattedMessage().contains("orders-0 of a member is not known to DNS");
	}

	private static NodeId member(String host, long incarnation) {
		return new NodeId(new NodeAddress(host, 7946), incarnation);
	}

}
