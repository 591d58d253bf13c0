package io.clusterboot.simulator.topics;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.topics.protocol.Delivery;
import io.clusterboot.internal.topics.protocol.TopicProtocol;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the invariants of topics on the deliveries of one subscription.
 */
final class CheckingListener {

	private static final long NEVER = Long.MAX_VALUE;

	final List<Delivery.Cause> causes = new ArrayList<>();

	/** The virtual time as of which it is current. */
	long currentAsOf;

	private final Map<TopicProcess, Progress> publishers = new HashMap<>();

	private final String topic;

	private final TopicProcess owner;

	private final TopicSimulation simulation;

	private long readyAt = NEVER;

	CheckingListener(String topic, TopicProcess owner, TopicSimulation simulation) {
		this.topic = topic;
		this.owner = owner;
		this.simulation = simulation;
		onState(owner.state());
	}

	int gaps() {
		return this.causes.size();
	}

	boolean isReady() {
		return this.readyAt != NEVER;
	}

	void onState(ClusterState state) {
		Map<TopicProcess, Member> members = new HashMap<>();
		state.members().forEach((member) -> members.put(this.simulation.incarnations.get(member.id()), member));
		members.keySet().stream().filter(Objects::nonNull).forEach(this::progress);
		this.publishers.forEach((publisher, progress) -> {
			Member member = members.get(publisher);
			boolean flagged = member != null && member.metadata().containsKey(TopicProtocol.FLAG);
			progress.flaggedSince = flagged ? Math.min(progress.flaggedSince, now()) : NEVER;
			progress.member = member != null;
			progress.known |= progress.member && isReady();
		});
	}

	void onDelivery(Delivery delivery) {
		if (delivery instanceof Delivery.Messages messages) {
			ByteBuffer bytes = messages.messages().duplicate();
			while (bytes.hasRemaining()) {
				onMessage(this.simulation.processes.get((int) messages.process()), bytes.getInt());
			}
		}
		else if (delivery instanceof Delivery.Gap gap) {
			this.causes.add(gap.cause());
			Progress progress = progress(this.simulation.incarnations.getOrDefault(gap.publisher(), this.owner));
			progress.gapAt = now();
		}
		else if (delivery instanceof Delivery.Current current) {
			onCurrent(current.asOf() - this.owner.now() + now());
		}
		else {
			assertThat(isReady()).as("%s is ready twice", this).isFalse();
			this.readyAt = now();
			onState(this.owner.state());
		}
	}

	/** No message is repeated, overtaken or skipped without a gap. */
	private void onMessage(TopicProcess publisher, int number) {
		Progress progress = progress(publisher);
		if (number != progress.next) {
			assertThat(number).as("%s receives from %s", this, publisher).isGreaterThan(progress.next);
			assertCovered(publisher, number - 1);
		}
		progress.next = number + 1;
	}

	/** It has all that members published before it was current. */
	private void onCurrent(long asOf) {
		this.currentAsOf = asOf;
		this.publishers.forEach((publisher, progress) -> {
			if (progress.flaggedSince <= asOf) {
				List<Long> times = publisher.published.get(this.topic);
				int last = times.size() - 1;
				while (last >= 0 && times.get(last) >= asOf) {
					last--;
				}
				assertCovered(publisher, last);
			}
		});
	}

	/** Not even the last message of a member is lost silently. */
	void assertComplete() {
		assertThat(isReady()).as("%s is ready", this).isTrue();
		this.publishers.forEach((publisher, progress) -> {
			int last = publisher.published.get(this.topic).size() - 1;
			// a process that was removed may have gone on publishing elsewhere
			boolean lost = !progress.member && progress.gapAt >= 0;
			if (progress.known && !lost) {
				assertCovered(publisher, last);
			}
		});
	}

	private void assertCovered(TopicProcess publisher, int number) {
		Progress progress = progress(publisher);
		if (number >= progress.next) {
			long publishedAt = publisher.published.get(this.topic).get(number);
			boolean beforeStart = progress.next == 0 && publishedAt <= this.readyAt;
			assertThat(beforeStart || progress.gapAt >= publishedAt)
				.as("%s has message %d of %s, published at %d, or a gap", this, number, publisher, publishedAt)
				.isTrue();
		}
	}

	private Progress progress(TopicProcess publisher) {
		return this.publishers.computeIfAbsent(publisher, (unknown) -> new Progress());
	}

	private long now() {
		return this.simulation.cluster.now();
	}

	@Override
	public String toString() {
		return "at " + now() + ", " + this.topic + " in " + this.owner;
	}

	private static final class Progress {

		private int next;

		private long gapAt = -1;

		private boolean member;

		private long flaggedSince = NEVER;

		/** Whether it was a member at some time after the subscription was ready. */
		private boolean known;

	}

}
