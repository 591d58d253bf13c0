package io.clusterboot.internal.ownership;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.messaging.Messenger;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the senders of other threads cannot keep a thread in the {@link Outbox}. */
class OutboxTests {

	private final List<Long> sent = new ArrayList<>();

	private final Deque<Runnable> later = new ArrayDeque<>();

	private final Messenger messenger = (Messenger) Proxy.newProxyInstance(getClass().getClassLoader(),
			new Class<?>[] { Messenger.class }, (proxy, method, arguments) -> {
				onSent((OwnershipRegistration) arguments[2]);
				return null;
			});

	private final Outbox outbox = new Outbox(this.messenger, new Notices(), () -> this.later.add(this.outbox::flush));

	@Test
	void aCallEndsAfterItsTurnAndTheRestFollowsInOrder() {
		add(0);
		this.outbox.flush();
		assertThat(this.sent).hasSize(Outbox.TURN);
		while (!this.later.isEmpty()) {
			this.later.remove().run();
		}
		assertThat(this.sent).hasSize(1000).isSorted();
	}

	/** A further message arrives while each one is sent. */
	private void onSent(OwnershipRegistration message) {
		this.sent.add(message.getRegistration());
		if (this.sent.size() < 1000) {
			add(this.sent.size());
			this.outbox.flush();
		}
	}

	private void add(long number) {
		this.outbox.add(Processes.node(1), OwnershipRegistration.newBuilder().setRegistration(number).build());
	}

}
