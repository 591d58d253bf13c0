package io.clusterboot.internal.splits;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.joining.Admission;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.protocol.DatabaseMark;
import io.clusterboot.internal.protocol.DatabaseMark.State;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.internal.splits.DatabaseProof.Step;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Stands between the engine and the transport, and lets a call pass only with a
 * {@link DatabaseProof}. Each join and each merge begins with a call, so nodes with
 * different databases do neither. Thread-safe.
 */
public final class DatabaseGate {

	/**
	 * The key in the metadata of a member that has written its row; the value is its id.
	 */
	static final String FLAG = "clusterboot.database";

	/** How long a node with another database is a problem after its last call. */
	private static final long MEMORY_MS = 3 * Pacing.REST.ms();

	private static final int MAX_SEARCHES = 100;

	private final Notices notices = new Notices();

	private final Executor searches;

	private final Map<Long, NodeAddress> calls = new HashMap<>();

	/** The addresses whose last answer has passed. */
	private final Set<NodeAddress> accepted = Collections.newSetFromMap(DatabaseProof.bounded());

	private final Map<NodeAddress, Long> foreignAt = new ConcurrentSkipListMap<>();

	private final ClusterSettings settings;

	private final @Nullable ContactPointRegistry database;

	private final DatabaseProof proof;

	private final Supplier<ClusterState> state;

	private final LongSupplier clock;

	private final Consumer<Output.Network> network;

	private final Consumer<Input> engine;

	private final SplitWatch split;

	public DatabaseGate(ClusterSettings settings, @Nullable ContactPointRegistry database, Supplier<ClusterState> state,
			LongSupplier clock, Consumer<Output.Network> network, Consumer<Input> engine, SplitWatch split) {
		this(settings, database, state, clock, network, engine, split,
				new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_SEARCHES), (task) -> {
					Thread thread = new Thread(task, "cluster-database-proof");
					thread.setDaemon(true);
					return thread;
				}));
	}

	/** Creates a gate that reads rows with an executor, which may reject a search. */
	public DatabaseGate(ClusterSettings settings, @Nullable ContactPointRegistry database, Supplier<ClusterState> state,
			LongSupplier clock, Consumer<Output.Network> network, Consumer<Input> engine, SplitWatch split,
			Executor searches) {
		this.searches = searches;
		this.settings = settings;
		this.database = database;
		this.proof = new DatabaseProof((database != null) ? database.id() : "");
		this.state = state;
		this.clock = clock;
		this.network = network;
		this.engine = engine;
		this.split = split;
	}

	/** Passes an output of the engine to the transport. */
	public void perform(Output.Network output) {
		if (output instanceof Output.Call call) {
			this.network.accept(marked(call));
		}
		else {
			this.network.accept((output instanceof Output.Reply reply)
					? new Output.Reply(reply.call(), reply.response(), mark()) : output);
		}
	}

	/**
	 * The receiver acts on an invitation, so this node does its half of the proof first.
	 */
	private synchronized Output.Call marked(Output.Call call) {
		this.calls.put(call.call(), call.address());
		boolean plain = this.database != null && call.request() instanceof Request.Query
				&& !this.accepted.contains(call.address());
		return new Output.Call(call.call(), call.address(),
				plain ? new Request.Query(call.request().from(), null) : call.request(), call.timeoutMillis(), mark());
	}

	private synchronized @Nullable DatabaseMark mark() {
		return (this.database != null) ? this.proof.mark(this.clock.getAsLong()) : null;
	}

	/** Passes an input of the transport to the engine. Does not block. */
	public void receive(Input input) {
		if (input instanceof Input.CallReceived call) {
			onRequest(call);
		}
		else if (input instanceof Input.CallAnswered answer) {
			calleeOf(answer.call()).ifPresent((callee) -> onAnswer(callee, answer));
		}
		else {
			if (input instanceof Input.CallFailed failure) {
				calleeOf(failure.call()).ifPresent((callee) -> this.split.onFailure(callee, failure));
			}
			this.engine.accept(input);
		}
	}

	private synchronized Optional<NodeAddress> calleeOf(long call) {
		return Optional.ofNullable(this.calls.remove(call));
	}

	private void onRequest(Input.CallReceived call) {
		DatabaseMark mark = call.mark();
		NodeAddress caller = call.request().from().self().address();
		Consumer<Response.Rejected> refuse = (rejection) -> perform(new Output.Reply(call.call(), rejection));
		if (mark == null || !call.request().from().clusterName().equals(this.settings.name())) {
			this.engine.accept(call);
		}
		else if (this.database != null) {
			verify(this.database, caller, mark, () -> this.engine.accept(call), refuse);
		}
		else if (mark.state() != State.AWAY && othersCanVerify(call.request().from().self())) {
			refuse.accept(unproven(
					"a node with a database joins through a member that it finds in that database. If there is none, the cluster uses another database"));
		}
		else {
			this.engine.accept(call);
		}
	}

	private boolean othersCanVerify(NodeId caller) {
		ClusterState state = this.state.get();
		return state.member(caller).isEmpty() && state.members()
			.stream()
			.anyMatch((member) -> member.reachable() && member.status() == MemberStatus.UP
					&& member.metadata().containsKey(FLAG) && !member.address().equals(caller.address()));
	}

	private void onAnswer(NodeAddress callee, Input.CallAnswered answer) {
		Response response = answer.response();
		DatabaseMark mark = answer.mark();
		if (response instanceof Response.Rejected rejected && rejected.reason() == Rejection.OTHER_DATABASE) {
			onForeign(callee);
		}
		if (this.database == null || mark == null || response instanceof Response.Rejected
				|| response instanceof Response.Welcome) {
			deliver(callee, answer.call(), response);
		}
		else {
			verify(this.database, callee, mark, () -> deliver(callee, answer.call(), response),
					(rejection) -> deliver(callee, answer.call(), rejection));
		}
	}

	/**
	 * A contact point with another database is no reason not to form a cluster. A seed
	 * node is, as each side could have a majority with a witness of its own.
	 */
	private void deliver(NodeAddress callee, long call, Response response) {
		synchronized (this) {
			if (response instanceof Response.Rejected) {
				this.accepted.remove(callee);
			}
			else {
				this.accepted.add(callee);
			}
		}
		this.split.onAnswer(callee, response);
		this.engine.accept((response instanceof Response.Rejected rejected
				&& rejected.reason() == Rejection.OTHER_DATABASE && !this.settings.seedNodes().contains(callee))
						? new Input.CallFailed(call, Disconnect.PROTOCOL, rejected.message())
						: new Input.CallAnswered(call, response));
	}

	private void verify(ContactPointRegistry database, NodeAddress node, DatabaseMark mark, Runnable accept,
			Consumer<Response.Rejected> refuse) {
		Step step;
		synchronized (this) {
			step = this.proof.check(mark, this.clock.getAsLong());
		}
		if (step == Step.SEARCH) {
			try {
				this.searches.execute(() -> search(database, node, mark).ifPresentOrElse(refuse, accept));
			}
			catch (RejectedExecutionException ex) {
				// The other node repeats its call.
				refuse.accept(unproven(self() + " is still looking for other members in " + database));
			}
		}
		else if (step == Step.ACCEPT) {
			accept.run();
		}
		else {
			refuse.accept(unproven("there is no proof that both nodes use one database, as "
					+ ((mark.state() == State.WRITTEN) ? self() : node) + " has not reached " + database));
		}
	}

	private Optional<Response.Rejected> search(ContactPointRegistry database, NodeAddress node, DatabaseMark mark) {
		boolean exists;
		try {
			exists = database.contains(this.settings.name(), mark.id());
		}
		catch (RuntimeException ex) {
			Loggers.MEMBERSHIP.debug("The row of {} cannot be read", node, ex);
			return Optional.of(unproven(self() + " cannot read " + database));
		}
		synchronized (this) {
			this.proof.onSearch(mark.id(), exists);
		}
		if (exists) {
			return Optional.empty();
		}
		onForeign(node);
		return Optional
			.of(Admission.rejected(Rejection.OTHER_DATABASE, node + " uses another database than " + self()));
	}

	private static Response.Rejected unproven(String reason) {
		return Admission.rejected(Rejection.NOT_A_MEMBER_YET, reason);
	}

	private NodeAddress self() {
		return this.state.get().self().address();
	}

	synchronized void onRegistration(boolean written) {
		this.proof.onRegistration(written, this.clock.getAsLong());
	}

	/**
	 * Also checks the members, as some have joined without a proof.
	 * @param members the members before the entries were read
	 */
	synchronized void onEntries(List<Entry> entries, List<Member> members) {
		this.proof.onEntries(entries);
		for (Member member : members) {
			String id = member.metadata().get(FLAG);
			if (id != null && !this.proof.hasFound(id) && member.reachable() && member.status() == MemberStatus.UP) {
				onForeign(member.address());
			}
		}
	}

	private void onForeign(NodeAddress node) {
		this.foreignAt.put(node, this.clock.getAsLong());
		problems().forEach((problem) -> this.notices.warn("membership.other-database", problem.message()));
	}

	/** Waits for no thread of the node. */
	public List<Problem> problems() {
		this.foreignAt.values().removeIf((at) -> this.clock.getAsLong() - at > MEMORY_MS);
		Set<NodeAddress> foreign = new TreeSet<>(this.foreignAt.keySet());
		if (foreign.isEmpty()) {
			return List.of();
		}
		boolean member = foreign.stream().anyMatch((node) -> this.state.get().member(node).isPresent());
		return List.of(new Problem(Problem.Type.OTHER_DATABASE,
				"A node with the same cluster name uses another database: " + SplitWatch.enumerate(foreign) + (member
						? ". It is a member, but has no row in the database of this node. Stop it, or repair its connection"
						: ". It and this node neither join nor merge. If one database is a copy, give its nodes another clusterboot.name and secret. Otherwise correct the DataSource")));
	}

}
