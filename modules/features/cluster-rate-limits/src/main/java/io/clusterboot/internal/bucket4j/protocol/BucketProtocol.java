package io.clusterboot.internal.bucket4j.protocol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Action;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Command;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.HandOver;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;
import org.jspecify.annotations.Nullable;

/**
 * The rate limits of one process.
 * <ol>
 * <li>The owner of a bucket runs its commands.
 * <li>A host that is silent is skipped until it answers a probe. A command that has met
 * 400 ms of silence runs on the local copy. Silence never admits a request.
 * <li>A host sends each copy to its owner until the owner has confirmed that state. The
 * owner keeps the emptier copy.
 * <li>While copies may be on their way, a command searches the first hosts for its bucket
 * before the owner creates one. Otherwise each new owner would grant the limit again.
 * <li>A host that leaves sends all copies again and confirms none, or two hosts that
 * leave would rely on each other.
 * <li>A new bucket displaces no emptier one. If it finds no room, it has no tokens.
 * </ol>
 * Time is counted in ticks, so that a pause of this process is not taken for the silence
 * of another one.
 */
public final class BucketProtocol {

	/** The time between two calls of {@link #onTick} while something waits. */
	public static final int TICK_MS = 50;

	/** The commands that may wait for other hosts, which each tick examines. */
	public static final int MAX_WAITING = 10_000;

	/** The first tick can follow at once, so a host has 250 to 300 ms to answer. */
	private static final int SILENCE_TICKS = 6;

	/** The first request to a bucket needs two commands, and may wait for up to 1 s. */
	private static final int PATIENCE_TICKS = 400 / TICK_MS;

	private static final int PROBE_TICKS = 200 / TICK_MS;

	private static final int EXPIRY_MS = 1000;

	private static final long KEEP_FULL_MS = 10_000;

	private static final int LEAVE_TICKS = 5000 / TICK_MS;

	private static final int SEARCH_TICKS = 10_000 / TICK_MS;

	/** The least that a search asks, as a copy may be with a former substitute. */
	private static final int SEARCHED_HOSTS = 4;

	private static final byte[] NOTHING = {};

	private final String flag;

	private final BucketRules rules;

	private final Output output;

	private final Copies copies;

	private final Set<NodeId> silent = new LinkedHashSet<>();

	/** The hosts that may still lack their buckets, each until a tick. */
	private final Map<NodeId, Long> newcomers = new HashMap<>();

	private final Requests requests = new Requests();

	private @Nullable ClusterState state;

	private Hosts hosts = new Hosts(List.of());

	private Phase phase = Phase.SERVING;

	/** The incarnation that has announced the flag of the present phase. */
	private @Nullable NodeId announcedAs;

	private LongUnaryOperator stretch = LongUnaryOperator.identity();

	private long tick;

	private long expiredAt;

	private long searchUntil;

	private long leaveUntil;

	private int openHandOvers;

	public BucketProtocol(String application, long maxBytes, BucketRules rules, Output output) {
		this.flag = Hosts.flagOf(application);
		this.copies = new Copies(maxBytes);
		this.rules = rules;
		this.output = output;
	}

	/** Multiplies the times for which this host waits for others. */
	public void stretchTimeouts(LongUnaryOperator stretch) {
		this.stretch = stretch;
	}

	/** Returns the metadata by which other members know this host. */
	public Map<String, String> flag() {
		return Map.of(Hosts.FLAG, ((this.phase == Phase.SERVING) ? "" : Hosts.LEAVING) + this.flag);
	}

	public void onState(ClusterState next) {
		if (this.phase == Phase.LEAVING && next.selfMember().isEmpty()) {
			endLeaving(false);
		}
		this.state = next;
		this.silent.removeIf((id) -> next.member(id).isEmpty());
		updateHosts();
		MemberStatus own = next.selfMember().map(Member::status).orElse(null);
		if (own == MemberStatus.LEAVING || own == MemberStatus.EXITING) {
			leave();
		}
	}

	private void updateHosts() {
		ClusterState state = this.state;
		if (state == null) {
			return;
		}
		if (state.selfMember().isPresent() && !state.self().equals(this.announcedAs)) {
			this.announcedAs = state.self();
			this.output.announce(flag());
		}
		Hosts before = this.hosts;
		this.hosts = Hosts.of(state, this.flag, this.silent, this.phase != Phase.SERVING);
		if (!this.hosts.equals(before)) {
			this.searchUntil = this.tick + stretched(SEARCH_TICKS);
			this.copies.markAllUnsent();
			this.hosts.all()
				.stream()
				.filter((host) -> host.owns() && !before.owns(host.id()))
				.forEach((host) -> this.newcomers.put(host.id(), this.searchUntil));
			// a first connection can take longer than a command waits
			this.hosts.all()
				.stream()
				.filter((host) -> host.available() && !before.isAvailable(host.id()) && !isSelf(host.id()))
				.forEach((host) -> probe(host.id()));
			this.requests.abandon(this.tick, this.hosts::isAvailable);
		}
	}

	private long stretched(int ticks) {
		return this.stretch.applyAsLong(ticks);
	}

	private boolean isSelf(NodeId id) {
		return this.state != null && this.state.self().equals(id);
	}

	private @Nullable NodeId otherOwnerOf(String key) {
		NodeId owner = this.hosts.ownerOf(key);
		return (owner != null && !isSelf(owner)) ? owner : null;
	}

	/** Runs a command, and passes on its answer. */
	public void run(String key, byte[] command, Consumer<Answer> onEnd) {
		if (this.requests.count() >= MAX_WAITING) {
			this.output.onServed(Served.REFUSED);
			onEnd.accept(new Answer(Requests.NO_ID, Status.BUSY, NOTHING));
			return;
		}
		List<NodeId> search = (this.tick < this.searchUntil) ? searchedFor(key) : List.of();
		advance(new Call(Action.RUN, key, command, search.iterator(), onEnd), stretched(PATIENCE_TICKS));
	}

	/** Removes a bucket, also from the hosts in which a search would find it. */
	public void remove(String key, Consumer<Answer> onEnd) {
		this.copies.remove(key);
		advance(new Call(Action.REMOVE, key, NOTHING, searchedFor(key).iterator(), onEnd), stretched(PATIENCE_TICKS));
	}

	/** Each new host may outrank the last owner. */
	private List<NodeId> searchedFor(String key) {
		return this.hosts.rank(key, Math.max(SEARCHED_HOSTS, this.newcomers.size() + 1));
	}

	private void advance(Call call, long patience) {
		boolean late = patience <= 0;
		boolean searching = !late && call.search().hasNext();
		NodeId host = searching ? call.search().next() : late ? null : this.hosts.ownerOf(call.key());
		Action action = (searching && call.action() == Action.RUN) ? Action.RUN_IF_PRESENT : call.action();
		LongFunction<Command> command = (id) -> new Command(id, action, call.key(), call.command());
		long askedAt = this.tick;
		Consumer<@Nullable Answer> onAnswer = (answer) -> {
			if (answer == null) {
				advance(call, patience - (this.tick - askedAt));
			}
			else if (searching && answer.status() == Status.DECLINED) {
				advance(call, patience);
			}
			else {
				this.output.onServed(classify(call, host, late, answer));
				call.onEnd().accept(answer);
			}
		};
		if (host == null || isSelf(host)) {
			onAnswer.accept(serve(command.apply(Requests.NO_ID)));
		}
		else if (this.hosts.isAvailable(host)) {
			this.output.send(host, command.apply(this.requests.add(host, this.tick, patience, onAnswer)));
		}
		else {
			onAnswer.accept(null);
		}
	}

	private Served classify(Call call, @Nullable NodeId host, boolean late, Answer answer) {
		if (answer.status() == Status.FULL || (answer.status() == Status.DECLINED && call.action() == Action.RUN)) {
			return Served.REFUSED;
		}
		// a node outside its cluster knows no owner
		if (late || (host == null && this.state != null) || this.hosts.hasSubstitute(call.key())) {
			return Served.SUBSTITUTE;
		}
		return (host == null || isSelf(host)) ? Served.LOCAL : Served.REMOTE;
	}

	private void probe(NodeId host) {
		this.output.send(host, new HandOver(Requests.NO_ID, Map.of()));
	}

	/** Answers the frame of another host. */
	public Answer onRequest(BucketFrame frame) {
		return (frame instanceof Command command) ? serve(command) : receive((HandOver) frame);
	}

	public void onAnswer(NodeId from, Answer answer) {
		if (this.silent.remove(from)) {
			updateHosts();
		}
		this.requests.onAnswer(from, answer, this.tick);
	}

	private Answer serve(Command command) {
		Copy bucket = this.copies.get(command.key());
		if (command.action() == Action.REMOVE) {
			this.copies.remove(command.key());
		}
		// a search asks this host before its heir, whose copy is newer
		boolean absent = bucket == null || (this.phase == Phase.LEFT && !this.copies.isUnsent(command.key()));
		if (command.action() == Action.REMOVE || (command.action() == Action.RUN_IF_PRESENT && absent)) {
			return new Answer(command.id(), Status.DECLINED, NOTHING);
		}
		try {
			List<Copy> written = new ArrayList<>(1);
			byte[] result = this.rules.run(command.command(), bucket, written::add);
			if (written.isEmpty() || store(command.key(), written.get(0), bucket != null)) {
				return new Answer(command.id(), Status.DONE, result);
			}
			byte[] denial = (bucket == null) ? this.rules.runWithoutTokens(command.command(), written.get(0)) : null;
			return (denial != null) ? new Answer(command.id(), Status.DECLINED, denial)
					: new Answer(command.id(), Status.FULL, NOTHING);
		}
		catch (RuntimeException ex) {
			return new Answer(command.id(), Status.FAILED, ex.toString().getBytes(StandardCharsets.UTF_8));
		}
	}

	private Answer receive(HandOver handOver) {
		if (this.phase != Phase.SERVING) {
			return new Answer(handOver.id(), Status.DECLINED, NOTHING);
		}
		boolean stored = true;
		for (Map.Entry<String, Copy> copy : handOver.copies().entrySet()) {
			Copy own = this.copies.get(copy.getKey());
			if (own == null || this.rules.isEmptier(copy.getValue(), own)) {
				stored &= store(copy.getKey(), copy.getValue(), true);
			}
		}
		return new Answer(handOver.id(), stored ? Status.DONE : Status.FULL, NOTHING);
	}

	private boolean store(String key, Copy copy, boolean exists) {
		// A hand-over may exceed the limit, so a new key frees only its own size
		long bytesWithRoom = this.copies.bytes() - Copies.sizeOf(key, copy);
		while (!this.copies.put(key, copy, exists || this.copies.bytes() <= bytesWithRoom)) {
			this.output.onFull();
			if (!this.copies.displaceFor(copy, this.rules)) {
				return false;
			}
		}
		if (otherOwnerOf(key) != null) {
			this.copies.markUnsent(key);
		}
		return true;
	}

	/** Returns the ms until the next tick is due; empty while there is nothing to do. */
	public OptionalInt nextTickMs() {
		if (this.requests.count() > 0 || !this.silent.isEmpty() || this.copies.hasUnsent()
				|| this.phase == Phase.LEAVING || this.tick < this.searchUntil) {
			return OptionalInt.of(TICK_MS);
		}
		return (this.copies.count() > 0) ? OptionalInt.of(EXPIRY_MS) : OptionalInt.empty();
	}

	public void onTick() {
		this.tick++;
		for (NodeId host : this.requests.silentFor(stretched(SILENCE_TICKS), this.tick)) {
			this.silent.add(host);
			this.output.onSilent(host);
			updateHosts();
		}
		this.requests.abandon(this.tick, this.hosts::isAvailable);
		if (this.tick % PROBE_TICKS == 0) {
			this.silent.forEach(this::probe);
		}
		this.newcomers.values().removeIf((until) -> until <= this.tick);
		long now = this.rules.now();
		// the time of day may be set back
		if (Math.abs(now - this.expiredAt) >= EXPIRY_MS) {
			this.expiredAt = now;
			this.copies.removeFull(now - KEEP_FULL_MS);
		}
		handOver();
	}

	private void handOver() {
		if (this.openHandOvers == 0 && this.copies.hasUnsent()) {
			Map<NodeId, Map<String, Copy>> batches = this.copies.takeUnsent(this::otherOwnerOf);
			this.openHandOvers = batches.size();
			batches.forEach((owner, batch) -> {
				long id = this.requests.add(owner, this.tick, stretched(SILENCE_TICKS),
						(answer) -> onHandedOver(owner, batch, answer));
				this.output.send(owner, new HandOver(id, batch));
			});
		}
		if (this.phase == Phase.LEAVING) {
			List<Hosts.Host> heirs = this.hosts.all().stream().filter(Hosts.Host::owns).toList();
			boolean done = heirs.isEmpty() || this.copies.count() == 0 || (this.openHandOvers == 0
					&& !this.copies.hasUnsent() && heirs.stream().anyMatch(Hosts.Host::available));
			if (done || this.tick >= this.leaveUntil) {
				endLeaving(done);
			}
		}
	}

	private void endLeaving(boolean handedOver) {
		this.phase = Phase.LEFT;
		this.output.onLeft(handedOver);
	}

	private void onHandedOver(NodeId owner, Map<String, Copy> batch, @Nullable Answer answer) {
		this.openHandOvers--;
		if (answer == null || answer.status() != Status.DONE) {
			batch.keySet().forEach(this.copies::markUnsent);
			return;
		}
		// the confirmation may be from before this host began to leave
		if (this.phase == Phase.SERVING) {
			batch.forEach((key, copy) -> this.copies.confirm(key, copy, owner));
		}
		handOver();
	}

	/** Hands all buckets over. Commands are still served, and their changes follow. */
	public void leave() {
		if (this.phase == Phase.SERVING) {
			this.phase = Phase.LEAVING;
			this.leaveUntil = this.tick + stretched(LEAVE_TICKS);
			this.announcedAs = null;
			this.copies.forgetConfirmations();
			this.copies.markAllUnsent();
			updateHosts();
			handOver();
		}
	}

	/** Forgets all buckets of this process. */
	public void clear() {
		this.copies.clear();
	}

	public int buckets() {
		return this.copies.count();
	}

	public long bytes() {
		return this.copies.bytes();
	}

	private enum Phase {

		SERVING, LEAVING, LEFT

	}

	/** A command of this process, with the hosts that it has yet to search. */
	@SuppressWarnings("ArrayRecordComponent")
	private record Call(Action action, String key, byte[] command, Iterator<NodeId> search, Consumer<Answer> onEnd) {
	}

	/** Who has served a command of this process. */
	public enum Served {

		LOCAL, REMOTE, SUBSTITUTE, REFUSED

	}

	/** What the protocol asks of its node. No method may call the protocol. */
	public interface Output {

		/** Sends a request, whose answer belongs to {@code onAnswer}. */
		void send(NodeId to, BucketFrame frame);

		/** Adds entries to the metadata of this member. */
		void announce(Map<String, String> metadata);

		void onServed(Served by);

		void onSilent(NodeId host);

		/** This process has no room for a bucket. */
		void onFull();

		/** The process may leave. */
		void onLeft(boolean handedOver);

	}

}
