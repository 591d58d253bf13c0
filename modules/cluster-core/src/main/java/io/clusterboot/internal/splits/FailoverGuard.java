package io.clusterboot.internal.splits;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.splits.ServerRecord.Server;
import io.clusterboot.internal.splits.ServerRecord.State;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two servers of the witness's database from voting at the same time. <b>After a
 * failover that no standby has confirmed, the new server votes only when each node that
 * was running has reached it, or after a take-over.</b>
 * <p>
 * The former primary may still run, and knows nothing of the failover. Waiting for the
 * leader alone would not suffice, because a node that stays with the former primary takes
 * the lease there. A node <em>answers</em> by renewing its row in the new server. It
 * first writes there what a replica may lack: its last write of the lease, and the nodes
 * that it has seen. If it ever reaches the former primary again, it makes that server
 * wait in the same way ({@link ServerRecord#nextState}).
 * <p>
 * An instance serves one node and one cluster. The store of the witness calls it before
 * it reads the lease and before it renews the row of the node. Thread-safe.
 */
public final class FailoverGuard {

	/**
	 * No lease lasts longer: the highest long lease, with the excess of the highest
	 * timeout factor.
	 */
	public static final Duration LONGEST_LEASE = Duration.ofMinutes(12);

	private static final int MAX_ATTEMPTS = 10;

	private final Database database;

	/** The latest record that this node has found up to date. */
	private @Nullable ServerRecord known;

	/** The nodes of the last server that has voted, as this node first saw their rows. */
	private Map<String, Row> nodes = Map.of();

	public FailoverGuard(Database database) {
		this.database = database;
	}

	/**
	 * Brings the record up to date, and answers for this node if the server waits.
	 * @return the server that may grant the lease
	 * @throws VoteWithheldException if the server waits for other nodes
	 */
	public Server check() {
		return check(false);
	}

	/** An operator has stated that the nodes for which the server waits have ended. */
	public void takeOver() {
		check(true);
	}

	private Server check(boolean takeOver) {
		ServerRecord answered = null;
		for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
			View view = this.database.read();
			ServerRecord next = successor(view);
			if (next != null) {
				this.database.replace(view.record(), next);
				continue;
			}
			ServerRecord record = Objects.requireNonNull(view.record());
			if (record.state().votes()) {
				return record.server();
			}
			if (!record.equals(answered) && view.ownExpiry() <= record.answeredAfter()) {
				this.database.answer(record, lostNodes(view));
				answered = record;
				continue;
			}
			List<String> awaited = awaited(view, record);
			if (!awaited.isEmpty() && !takeOver) {
				throw new VoteWithheldException(reason(record, awaited));
			}
			this.database.replace(record,
					new ServerRecord(record.generation() + 1, record.server(), State.voting(view.synchronous()), 0));
		}
		throw new IllegalStateException("the database changes its server too often. "
				+ "Let the witness use a single server that accepts writes");
	}

	/** Returns the record that has to replace that of the view; null if there is none. */
	private synchronized @Nullable ServerRecord successor(View view) {
		ServerRecord found = view.record();
		State state = ServerRecord.nextState(found, view.server(), view.synchronous(), this.known);
		if (state != null) {
			long generation = Math.max((found != null) ? found.generation() : 0,
					(this.known != null) ? this.known.generation() : 0);
			// the clock of the former primary may have been ahead
			long answeredAfter = view.nodes().stream().mapToLong(Row::expiry).reduce(view.nextExpiry() - 1, Math::max);
			return new ServerRecord(generation + 1, view.server(), state, state.votes() ? 0 : answeredAfter);
		}
		this.known = Objects.requireNonNull(found);
		if (found.state().votes()) {
			Map<String, Row> before = this.nodes;
			this.nodes = view.nodes()
				.stream()
				.collect(Collectors.toMap(Row::id, (row) -> before.getOrDefault(row.id(), row)));
		}
		return null;
	}

	/**
	 * The nodes whose rows the server has never received. A row that is older than the
	 * last one it has of this node has arrived too, so its node has deleted it.
	 */
	private synchronized List<Row> lostNodes(View view) {
		return this.nodes.values()
			.stream()
			.filter((row) -> row.expiry() > view.ownExpiry() && !row.id().equals(view.self())
					&& view.nodes().stream().noneMatch((present) -> present.id().equals(row.id())))
			.toList();
	}

	/** The addresses of the nodes that may still rely on another server. */
	private static List<String> awaited(View view, ServerRecord record) {
		// A restart leaves no second server, so a lease that was lost only has to end.
		if (record.state() == State.RESTARTED
				&& view.nextExpiry() - record.answeredAfter() > TimeUnit.MICROSECONDS.convert(LONGEST_LEASE)) {
			return List.of();
		}
		// A process has ended if another one has its address, but each machine has
		// loopback.
		List<NodeAddress> answered = view.nodes()
			.stream()
			.filter((row) -> row.expiry() > record.answeredAfter() && !row.address().isLoopback())
			.map(Row::address)
			.toList();
		return view.nodes()
			.stream()
			.filter((row) -> row.expiry() <= record.answeredAfter() && !row.id().equals(view.self())
					&& !answered.contains(row.address()))
			.map((row) -> row.address().toString())
			.distinct()
			.sorted()
			.toList();
	}

	private static String reason(ServerRecord record, List<String> awaited) {
		String nodes = ", and these members have not reached it since: " + String.join(", ", awaited) + ". ";
		if (record.state() == State.RESTARTED) {
			return "the database has restarted with settings that can lose commits" + nodes
					+ "The witness votes again when they have, or " + LONGEST_LEASE.toMinutes()
					+ " min after the restart. If they have ended, use the take-over operation";
		}
		return "the database has failed over without a synchronous standby, has given up that standby or was restored"
				+ nodes + "They may have a leader through another server. Let them reach this one, "
				+ "or use the take-over operation if they have ended";
	}

	/** Returns the server that voted at the last check; null if none did. */
	public synchronized @Nullable Server votingServer() {
		return (this.known != null && this.known.state().votes()) ? this.known.server() : null;
	}

	/**
	 * Returns whether the server waits for nodes, whose expired rows then have to stay.
	 */
	public synchronized boolean isWaiting() {
		return this.known != null && !this.known.state().votes();
	}

	/**
	 * The tables, in whichever server this node reaches. Each method may block or fail.
	 */
	public interface Database {

		/** Reads one server at one instant. */
		View read();

		/** Writes a record into its server, unless the former one has changed. */
		void replace(@Nullable ServerRecord before, ServerRecord after);

		/**
		 * Inserts rows that do not count as answers, repeats this node's last write of
		 * the lease unless the server has a later one, and only then renews this node's
		 * row.
		 */
		void answer(ServerRecord record, List<Row> lostNodes);

	}

	/**
	 * The state of a server. Times are microseconds of its clock.
	 *
	 * @param server the server
	 * @param synchronous whether a standby has to confirm each of its writes
	 * @param record its record; null if it has none
	 * @param nodes the nodes that may run
	 * @param self the id of this node's row
	 * @param nextExpiry the expiry of a row that is renewed now
	 */
	public record View(Server server, boolean synchronous, @Nullable ServerRecord record, List<Row> nodes, String self,
			long nextExpiry) {

		long ownExpiry() {
			return this.nodes.stream().filter((row) -> row.id().equals(this.self)).mapToLong(Row::expiry).sum();
		}

	}

	/**
	 * The row of a node.
	 *
	 * @param id identifies the process
	 * @param address its address
	 * @param expiry rises with each renewal
	 */
	public record Row(String id, NodeAddress address, long expiry) {
	}

}
