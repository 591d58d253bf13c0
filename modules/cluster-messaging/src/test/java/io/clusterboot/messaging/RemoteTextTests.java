package io.clusterboot.messaging;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the text of another member cannot forge a line in the log of an application
 * that logs an exception.
 */
class RemoteTextTests {

	@Test
	void theFailureOfAHandlerIsEscapedOnlyInTheMessage() {
		NodeId member = new NodeId(new NodeAddress("127.0.0.1", 7946), 1);
		HandlerFailedException failure = new HandlerFailedException(member, "quotes", "Failure", "a\nb");
		assertThat(failure).hasMessageEndingWith("a\\nb");
		assertThat(failure.failureMessage()).isEqualTo("a\nb");
	}

	@Test
	void theRefusalOfAMessageIsEscaped() {
		assertThat(new UndeliveredException(UndeliveredException.Reason.MALFORMED, "a\nb")).hasMessage("a\\nb");
	}

}
