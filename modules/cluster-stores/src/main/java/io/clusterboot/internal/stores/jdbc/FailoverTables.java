package io.clusterboot.internal.stores.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

import io.clusterboot.InvalidAddressException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.splits.FailoverGuard;
import io.clusterboot.internal.splits.FailoverGuard.Row;
import io.clusterboot.internal.splits.FailoverGuard.View;
import io.clusterboot.internal.splits.ServerRecord;
import io.clusterboot.internal.splits.VoteWithheldException;
import io.clusterboot.internal.stores.lease.Addition;
import io.clusterboot.internal.stores.lease.Lease;
import io.clusterboot.internal.stores.lease.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link FailoverGuard} of one cluster to the tables. The
 * {@link ServerRecord} is a further row of {@code clusterboot_lease}, which each witness
 * has, and which nodes of earlier releases read only by the name of their cluster.
 * <p>
 * If the nodes have no rows in this database, the holder of the lease is the only one
 * that a new server can wait for. Thread-safe.
 */
final class FailoverTables implements FailoverGuard.Database {

	private static final String RECORD_PREFIX = "#server:";

	/** The name of each server of a kind that has none. */
	private static final String NO_NAME = "";

	/** In a planned switchover, all nodes have answered by then. */
	private static final Duration WARNING_DELAY = JdbcContactPoints.RENEWAL.multipliedBy(2);

	private final FailoverGuard guard = new FailoverGuard(this);

	private final Notices notices = new Notices(Duration.ofMinutes(1), System::nanoTime);

	private final ServerClock clock = new ServerClock();

	private final String cluster;

	private final Connections connections;

	private final ServerCheck serverCheck;

	private final BooleanSupplier nodesHaveRows;

	private final BiFunction<String, Boolean, Snapshot> lease;

	private volatile @Nullable Self self;

	private volatile @Nullable Write lastWrite;

	/** Whether the last view has had the rows of the nodes. */
	private volatile boolean hasRows;

	private volatile boolean nameless;

	private volatile long votedAt = System.nanoTime();

	/**
	 * Creates the tables of a cluster.
	 * @param lease reads the lease for a write to a server, with or without its entry
	 */
	FailoverTables(String cluster, Connections connections, ServerCheck serverCheck, BooleanSupplier nodesHaveRows,
			BiFunction<String, Boolean, Snapshot> lease) {
		this.cluster = cluster;
		this.connections = connections;
		this.serverCheck = serverCheck;
		this.nodesHaveRows = nodesHaveRows;
		this.lease = lease;
	}

	/** Sets the row with which this node answers; null after its removal. */
	void setSelf(@Nullable Self self) {
		this.self = self;
	}

	/**
	 * Returns the name of the server that may grant the lease.
	 * @throws VoteWithheldException if there is none
	 */
	String check() {
		if (isNameless()) {
			return NO_NAME;
		}
		boolean waited = this.guard.isWaiting();
		try {
			String server = this.guard.check().toString();
			if (waited) {
				Loggers.MEMBERSHIP.info("The witness votes again after a change of its database server");
			}
			this.votedAt = System.nanoTime();
			return server;
		}
		catch (VoteWithheldException ex) {
			if (System.nanoTime() - this.votedAt > WARNING_DELAY.toNanos()) {
				this.notices.warn("membership.witness-failover", "The witness withholds its vote: " + ex.getMessage());
			}
			throw ex;
		}
	}

	void takeOver() {
		if (!isNameless()) {
			this.guard.takeOver();
		}
	}

	private boolean isNameless() {
		ServerKind known = this.serverCheck.known();
		ServerKind kind = (known != null) ? known : this.connections.call(this.serverCheck::identify);
		this.nameless = kind.name() == null;
		return kind.name() == null;
	}

	/** Returns the result of the last {@link #check}; null if a check is due. */
	@Nullable String votingServer() {
		return this.nameless ? NO_NAME : Objects.toString(this.guard.votingServer(), null);
	}

	boolean isWaiting() {
		return this.guard.isWaiting();
	}

	/**
	 * Remembers a write of the lease. Fails if this node has meanwhile answered another
	 * server, which then may not have learned of it.
	 */
	void onWritten(String server, Lease lease, @Nullable Addition addition) {
		this.lastWrite = new Write(lease, addition, System.nanoTime());
		if (!server.equals(votingServer())) {
			throw new IllegalStateException("the database has changed its server during a write");
		}
	}

	@Override
	public View read() {
		return this.connections.call((session) -> {
			try {
				return select(session, this.nodesHaveRows.getAsBoolean());
			}
			catch (SQLException ex) {
				if (!SqlFailure.REFUSED.matches(ex) && !SqlFailure.CONFLICT.matches(ex)) {
					this.serverCheck.onFailure(ex);
					throw ex;
				}
				Table.LEASE.prepare(session);
				return select(session, this.nodesHaveRows.getAsBoolean() && hasNodeTable(session));
			}
		});
	}

	private static boolean hasNodeTable(Session session) throws SQLException {
		try {
			Table.NODE.prepare(session);
			return true;
		}
		catch (TableRefusedException ex) {
			Loggers.MEMBERSHIP.debug("The witness does not know the members", ex);
			return false;
		}
	}

	private View select(Session session, boolean withNodes) throws SQLException {
		List<Row> nodes = new ArrayList<>();
		Self own = this.self;
		long sentAt = System.nanoTime();
		View view = session.query(session.dialect().selectServer(this.serverCheck.identify(session), withNodes),
				Map.of("name", this.cluster, "record", RECORD_PREFIX + this.cluster, "format", NodeTable.FORMAT),
				(result, number) -> {
					leaseTime(result, sentAt);
					Row node = withNodes ? node(result) : otherHolder(result);
					if (node != null) {
						nodes.add(node);
					}
					return new View(ServerRecord.Server.parse(result.getString("server_name")),
							result.getBoolean("is_synchronous"), record(result), nodes, (own != null) ? own.id() : "",
							result.getLong("now_micros") + TimeUnit.MICROSECONDS.convert(JdbcContactPoints.VALIDITY));
				})
			.get(0);
		this.hasRows = withNodes;
		return view;
	}

	/**
	 * Returns the time by which the lease in a result expires. Each check passes its
	 * result too, so that a node notices a jump of the clock before it needs the lease.
	 */
	long leaseTime(ResultSet result, long sentAt) throws SQLException {
		return this.clock.correct(new ServerClock.Reading(result.getLong("now_micros"), result.getLong("until_micros"),
				sentAt, System.nanoTime()));
	}

	private @Nullable ServerRecord record(ResultSet result) throws SQLException {
		String text = result.getString("record_text");
		if (text == null) {
			return null;
		}
		try {
			String[] parts = text.split(" ", 2);
			return new ServerRecord(result.getLong("record_generation"),
					ServerRecord.Server.parse(parts[parts.length - 1]), ServerRecord.State.valueOf(parts[0]),
					result.getLong("answered_after"));
		}
		catch (IllegalArgumentException ex) {
			throw new VoteWithheldException("the row " + RECORD_PREFIX + this.cluster
					+ " of clusterboot_lease has a content that this member does not know (" + ex.getMessage()
					+ "). Update this member");
		}
	}

	private static @Nullable Row node(ResultSet result) throws SQLException {
		String id = result.getString("node_id");
		return (id != null) ? row(id, result.getString("node_address"), result.getLong("valid_until_micros")) : null;
	}

	/** The row never counts as an answer, so the holder itself has to end the wait. */
	private @Nullable Row otherHolder(ResultSet result) throws SQLException {
		String holder = result.getString("lease_owner");
		Write own = this.lastWrite;
		if (holder == null || holder.indexOf('#') < 0 || (own != null && own.lease().holder().equals(holder))) {
			return null;
		}
		return row(holder, holder.substring(0, holder.lastIndexOf('#')), 0);
	}

	private static @Nullable Row row(String id, String address, long expiry) {
		try {
			return new Row(id, NodeAddress.parse(address), expiry);
		}
		catch (InvalidAddressException ex) {
			// No node has written the row, and the contact points warn of it.
			return null;
		}
	}

	@Override
	public void replace(@Nullable ServerRecord before, ServerRecord after) {
		Map<String, Object> parameters = new HashMap<>(
				Map.of("name", RECORD_PREFIX + this.cluster, "holder", text(after), "token", after.generation(),
						"until", after.answeredAfter(), "server", after.server().toString()));
		if (before != null) {
			parameters.putAll(Map.of("oldHolder", text(before), "oldToken", before.generation(), "oldUntil",
					before.answeredAfter()));
		}
		this.connections.call(LeaseTable.write(this.serverCheck,
				(before != null) ? Dialect::updateLease : Dialect::insertLease, parameters));
	}

	private static String text(ServerRecord record) {
		return record.state() + " " + record.server();
	}

	@Override
	public void answer(ServerRecord record, List<Row> lostNodes) {
		NodeTable nodes = new NodeTable(this.connections);
		if (this.hasRows) {
			lostNodes.forEach((row) -> nodes.insert(this.cluster, row.id(), row.address(),
					Math.min(row.expiry(), record.answeredAfter())));
		}
		Write write = this.lastWrite;
		if (write != null) {
			write.repeatIfLost(this.lease.apply(record.server().toString(), write.addition() != null));
		}
		Self own = this.self;
		if (this.hasRows && own != null) {
			nodes.write(this.cluster, own.id(), own.address(), JdbcContactPoints.VALIDITY);
		}
	}

	/** The row of this node in {@code clusterboot_node}. */
	record Self(String id, NodeAddress address) {
	}

	/** A write of the lease, with the {@link System#nanoTime} of its confirmation. */
	private record Write(Lease lease, @Nullable Addition addition, long at) {

		/** The expiries stay, so no node has to wait longer than it would have. */
		void repeatIfLost(Snapshot snapshot) {
			Duration age = Duration.ofNanos(System.nanoTime() - this.at);
			if (isLaterThan(snapshot.content()) && !snapshot.writer()
				.write(this.lease.after(age), (this.addition != null) ? this.addition.after(age) : null)) {
				throw new IllegalStateException("the lease has changed while this member restored it");
			}
		}

		private boolean isLaterThan(Snapshot.@Nullable Content found) {
			if (found == null || found.lease().token() != this.lease.token()) {
				return found == null || found.lease().token() < this.lease.token();
			}
			return !found.lease().holder().isEmpty()
					&& (this.addition == null || found.addition().version() <= this.addition.version());
		}

	}

}
