package io.clusterboot.internal.stores.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

import io.clusterboot.InvalidAddressException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.splits.ContactPointRegistry;
import io.clusterboot.internal.splits.VoteWithheldException;
import io.clusterboot.internal.stores.jdbc.NodeTable.Row;
import org.jspecify.annotations.Nullable;

/**
 * Contact points in the table {@code clusterboot_node}. Each node renews its own row, and
 * a node that looks up contact points deletes the expired rows.
 * <p>
 * An expired row does not prove that its node has ended: all rows expire during an outage
 * of the database. The most recent ones therefore remain contact points, until a node
 * that has reached the database for a whole validity deletes them.
 * <p>
 * If the database is the witness, the rows also tell it for which nodes it has to wait
 * after a {@linkplain FailoverTables failover}.
 */
public final class JdbcContactPoints implements ContactPointRegistry {

	static final Duration RENEWAL = Duration.ofSeconds(10);

	static final Duration VALIDITY = RENEWAL.multipliedBy(3);

	/** Covers a few attempts of the running nodes, which try every second. */
	static final Duration RECOVERY = Duration.ofSeconds(5);

	/** After this time, the address of an expired row probably has another owner. */
	static final Duration RETENTION = Duration.ofHours(1);

	/** Limits the queries to addresses at which probably no node runs. */
	static final int EXPIRED_CONTACT_POINTS = 10;

	private final Notices notices = new Notices();

	private final String id = UUID.randomUUID().toString();

	private final Connections connections;

	private final NodeTable table;

	private final LongSupplier nanoTime;

	private final AtomicBoolean warnedOfUnreadableRow = new AtomicBoolean();

	private volatile @Nullable LeaseTable witness;

	private @Nullable FailoverTables failover;

	private @Nullable Registration registration;

	private List<Entry> entries = List.of();

	private boolean renewalDue = true;

	private long renewedAt;

	/** Since when no call has failed; null if the last one has, or before the first. */
	private @Nullable Long availableSince;

	private @Nullable Failure lastFailure;

	/**
	 * Creates the contact points of one node.
	 * @param connections the connections to the database that all nodes share
	 */
	public JdbcContactPoints(Connections connections) {
		this(connections, System::nanoTime);
	}

	/** Creates the registry of a node whose witness is in a database. */
	public JdbcContactPoints(LeaseTable witness) {
		this(witness.connections());
		serve(witness);
	}

	JdbcContactPoints(Connections connections, LongSupplier nanoTime) {
		this.connections = connections;
		this.table = new NodeTable(connections);
		this.nanoTime = nanoTime;
	}

	/** Lets a witness rely on the rows, provided that it uses the same connections. */
	public void serve(LeaseTable witness) {
		if (witness.connections().equals(this.connections)) {
			witness.expectRowsOfNodes();
			this.witness = witness;
		}
	}

	/**
	 * Checks the table and those of the witness, and creates the missing ones. Changes no
	 * row, and may be called on any thread.
	 * @param witness the witness; null if it is not in a database, or not the only voter
	 * @throws UnsupportedDatabaseException if the database is not supported
	 * @throws TableRefusedException if the cluster cannot work without a table that the
	 * database refuses; it has the statements for all such tables
	 */
	public void verify(@Nullable LeaseTable witness) {
		if (witness != null) {
			witness.connect();
		}
		List<TableRefusedException> refusals = new ArrayList<>();
		for (Table table : (witness != null) ? EnumSet.allOf(Table.class) : EnumSet.of(Table.NODE)) {
			try {
				((witness != null && table != Table.NODE) ? witness.connections() : this.connections).prepare(table);
			}
			catch (TableRefusedException ex) {
				refusals.add(ex);
			}
		}
		// The witness works without its entries, and warns of that.
		if (refusals.stream().anyMatch((refusal) -> refusal.table() != Table.ENTRY)) {
			throw new TableRefusedException(refusals);
		}
	}

	@Override
	public void register(String cluster, NodeAddress self) {
		long now = this.nanoTime.getAsLong();
		Failure failure = this.lastFailure;
		if (failure != null && since(failure.at()).compareTo(failure.pause()) < 0) {
			throw failure.exception();
		}
		checkServer(cluster, self);
		if (!this.renewalDue && since(this.renewedAt).compareTo(RENEWAL) < 0) {
			return;
		}
		try {
			this.table.write(cluster, this.id, self, VALIDITY);
		}
		catch (RuntimeException ex) {
			throw onFailure("the row of this member cannot be written", ex);
		}
		this.renewalDue = false;
		this.renewedAt = now;
		if (this.registration == null) {
			this.registration = new Registration(cluster, self);
		}
		if (this.availableSince == null) {
			this.availableSince = this.nanoTime.getAsLong();
		}
	}

	/** After a failover, a renewal of the row states that the node has noticed it. */
	private void checkServer(String cluster, NodeAddress self) {
		LeaseTable table = this.witness;
		if (table == null) {
			return;
		}
		FailoverTables tables = table.failover(cluster);
		this.failover = tables;
		tables.setSelf(new FailoverTables.Self(this.id, self));
		try {
			tables.check();
		}
		catch (VoteWithheldException | UnsupportedDatabaseException | TableRefusedException ex) {
			// The contact points do not depend on the vote, and the witness reports this.
			Loggers.MEMBERSHIP.debug("The witness does not vote", ex);
		}
		catch (RuntimeException ex) {
			throw onFailure("the row of this member cannot be written", ex);
		}
	}

	@Override
	public Duration untilRenewal() {
		return this.renewalDue ? Duration.ZERO : RENEWAL.minus(since(this.renewedAt));
	}

	@Override
	public boolean isRecovering() {
		return this.lastFailure != null && !isAvailableFor(RECOVERY.plus(this.lastFailure.pause()));
	}

	@Override
	public List<NodeAddress> findContactPoints() {
		Registration own = this.registration;
		if (own == null) {
			throw new IllegalStateException("this node has not registered yet");
		}
		List<Row> rows;
		try {
			rows = this.table.read(own.cluster());
		}
		catch (RuntimeException ex) {
			throw onFailure("the rows cannot be read", ex);
		}
		this.renewalDue |= rows.stream().noneMatch((row) -> this.id.equals(row.id()));
		Duration retention = isAvailableFor(VALIDITY) ? Duration.ZERO : RETENTION;
		List<Row> kept = rows.stream()
			.filter((row) -> row.format() != NodeTable.FORMAT || !row.left().plus(retention).isNegative())
			.toList();
		if (kept.size() < rows.size() && (this.failover == null || !this.failover.isWaiting())) {
			delete(() -> this.table.deleteExpired(own.cluster(), retention));
		}
		return addresses(kept, own);
	}

	private List<NodeAddress> addresses(List<Row> rows, Registration own) {
		Set<NodeAddress> addresses = new LinkedHashSet<>(List.of(own.address()));
		this.entries = new ArrayList<>();
		int expired = 0;
		for (Row row : rows) {
			NodeAddress address = addressOf(row);
			if (address != null && !this.id.equals(row.id())) {
				this.entries.add(new Entry(row.id(), address, row.until(), VALIDITY.minus(row.left()),
						!row.left().isNegative()));
			}
			if (address == null) {
				if (!this.warnedOfUnreadableRow.getAndSet(true)) {
					Loggers.NETWORK.warn("Ignoring rows of clusterboot_node that this version cannot read, such as "
							+ "'{}' with format {}. It reads addresses (host:port) with format {}. "
							+ "Finish the update of Cluster Boot if one is in progress, or else delete these rows",
							row.address(), row.format(), NodeTable.FORMAT);
				}
			}
			else if (!row.left().isNegative() || (expired < EXPIRED_CONTACT_POINTS && !addresses.contains(address))) {
				addresses.add(address);
				expired += row.left().isNegative() ? 1 : 0;
			}
		}
		return List.copyOf(addresses);
	}

	/** Returns null if the row has another format, or no address that can be dialed. */
	private static @Nullable NodeAddress addressOf(Row row) {
		if (row.format() != NodeTable.FORMAT) {
			return null;
		}
		try {
			NodeAddress address = NodeAddress.parse(row.address());
			return (address.port() != 0) ? address : null;
		}
		catch (InvalidAddressException ex) {
			return null;
		}
	}

	@Override
	public String id() {
		return this.id;
	}

	@Override
	public List<Entry> entries() {
		return this.entries;
	}

	@Override
	public boolean contains(String cluster, String id) {
		return this.table.read(cluster).stream().anyMatch((row) -> id.equals(row.id()));
	}

	@Override
	public void deregister() {
		if (this.failover != null) {
			this.failover.setSelf(null);
		}
		Registration own = this.registration;
		if (own != null) {
			delete(() -> this.table.delete(own.cluster(), this.id));
		}
	}

	private void delete(Runnable statement) {
		try {
			statement.run();
		}
		catch (RuntimeException ex) {
			this.notices.warn("network.rows-not-deleted",
					"Rows of stopped members cannot be deleted from clusterboot_node: " + Connections.reason(ex)
							+ ". They expire nevertheless. Unless the database was away, "
							+ "grant its user DELETE on that table");
		}
	}

	private IllegalStateException onFailure(String what, RuntimeException ex) {
		this.renewalDue = true;
		this.availableSince = null;
		IllegalStateException exception = new IllegalStateException(what + ": " + Connections.reason(ex), ex);
		this.lastFailure = new Failure(exception, this.nanoTime.getAsLong(),
				Connections.isRefusal(ex) ? RENEWAL : Duration.ZERO);
		return exception;
	}

	private boolean isAvailableFor(Duration time) {
		return this.availableSince != null && since(this.availableSince).compareTo(time) >= 0;
	}

	private Duration since(long nanos) {
		return Duration.ofNanos(this.nanoTime.getAsLong() - nanos);
	}

	@Override
	public String toString() {
		return "the table clusterboot_node";
	}

	/** A refusal lasts until a person acts, so each node pauses after it. */
	private record Failure(IllegalStateException exception, long at, Duration pause) {
	}

	private record Registration(String cluster, NodeAddress address) {
	}

}
