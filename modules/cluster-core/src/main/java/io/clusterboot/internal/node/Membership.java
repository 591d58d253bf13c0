package io.clusterboot.internal.node;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.agreement.LeaderActions;
import io.clusterboot.internal.agreement.TombstoneCollector;
import io.clusterboot.internal.detection.Judge;
import io.clusterboot.internal.detection.Verdict;
import io.clusterboot.internal.election.LocalMembership;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.overlay.Overlay;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The state of a member: the replicated tables, the members that have seen them, and the
 * verdict on reachability. All changes of the tables go through {@link #merge}, which
 * notifies one listener.
 */
final class Membership implements LocalMembership {

	final ClusterSettings settings;

	final Timing timing;

	final GroupSettings wanted;

	final NodeId self;

	final ClusterId clusterId;

	final RandomGenerator random;

	final Consumer<Output> output;

	final Judge judge;

	final ProtocolListener listener;

	/** See {@link Engine#lastStatuses}. */
	final Map<NodeId, MemberStatus> lastStatuses = new TreeMap<>();

	private final ChangeListener changeListener;

	/** The time of day minus the monotonic time, in ms. */
	private long clockOffset;

	private long confirmedAt = Validity.NEVER;

	private final ValueInterner interner;

	private final Set<Announcement.Flag> flags;

	private @Nullable String offers;

	private boolean forwardedPort;

	private Tables tables = Tables.EMPTY;

	/** The own record, cached for the table {@link #ownFoundIn}. */
	private @Nullable MemberRecord own;

	private @Nullable MemberTable ownFoundIn;

	/** See {@link #commonTimeoutFactor}; cached for {@link #factorFoundIn}. */
	private int commonFactor = 1;

	private @Nullable Tables factorFoundIn;

	private final StableState stable = new StableState();

	private SeenSet seen = SeenSet.single(Tables.EMPTY.members().fingerprint(), 0, -1);

	private Overlay overlay;

	private MembershipView membershipView = MembershipView.EMPTY;

	Membership(ClusterSettings settings, Timing timing, NodeId self, ClusterId clusterId, RandomGenerator random,
			Consumer<Output> output, ChangeListener changeListener, ProtocolListener listener, ValueInterner interner,
			long clockOffset) {
		this.settings = settings;
		this.timing = timing;
		this.wanted = settings.groupSettings();
		this.self = self;
		this.clusterId = clusterId;
		this.random = random;
		this.output = output;
		this.judge = new Judge(self, timing);
		this.changeListener = changeListener;
		this.listener = listener;
		this.interner = interner;
		this.clockOffset = clockOffset;
		this.flags = Announcement.initialFlags(settings);
		this.forwardedPort = this.flags.contains(Announcement.Flag.FORWARDED);
		this.overlay = Overlay.of(Tables.EMPTY.members(), settings.failureDetector().observers());
	}

	@Override
	public NodeId self() {
		return this.self;
	}

	@Override
	public ClusterSettings settings() {
		return this.settings;
	}

	@Override
	public Timing timing() {
		return this.timing;
	}

	@Override
	public GroupSettings wanted() {
		return this.wanted;
	}

	@Override
	public Verdict verdict() {
		return this.judge.verdict();
	}

	@Override
	public Tables tables() {
		return this.tables;
	}

	@Override
	public GroupState group() {
		return this.tables.members().group();
	}

	@Override
	public boolean isRecordedAsLeader() {
		return this.self.equals(group().leader());
	}

	@Override
	public boolean hasSeen(NodeId id) {
		return this.seen.contains(this.tables.members().indexOf(id));
	}

	@Override
	public boolean isStaying(NodeId id) {
		MemberRecord record = get(id);
		return record != null && record.status().compareTo(MemberStatus.UP) <= 0;
	}

	@Override
	public boolean isMinority() {
		return !this.judge.verdict().unreachable().isEmpty() && 2 * reachableCount() < live().size();
	}

	@Override
	public int timeoutFactor(NodeId id) {
		NodeData data = this.tables.data(id);
		return (data != null) ? Announcement.timeoutFactor(data.metadata()) : 1;
	}

	@Override
	@SuppressWarnings("ReferenceEquality") // the tables are replaced on each change
	public int commonTimeoutFactor() {
		if (this.settings.timeoutFactor() > 1 && this.factorFoundIn != this.tables) {
			this.factorFoundIn = this.tables;
			this.commonFactor = live().stream()
				.mapToInt((record) -> timeoutFactor(record.id()))
				.reduce(this.settings.timeoutFactor(), Math::min);
		}
		return this.commonFactor;
	}

	@Override
	public boolean hasSeenForwardedPort() {
		return this.forwardedPort;
	}

	/** Whether the leader of this group has stated that it cannot grant keys. */
	boolean keysWait() {
		NodeId leader = Leader.of(this.tables.members(), this.judge.verdict().unreachable());
		NodeData data = (leader != null) ? this.tables.data(leader) : null;
		return data != null && Announcement.has(data.metadata(), Announcement.Flag.KEYS_WAIT);
	}

	@Override
	public void announceKeysWait(boolean waits) {
		if (waits ? this.flags.add(Announcement.Flag.KEYS_WAIT) : this.flags.remove(Announcement.Flag.KEYS_WAIT)) {
			updateMetadata(Announcement.withFlags(ownData().metadata(), this.flags));
		}
	}

	SeenSet seen() {
		return this.seen;
	}

	Overlay overlay() {
		return this.overlay;
	}

	MembershipView membershipView() {
		this.membershipView = this.interner.membershipView(this.tables, this.judge.verdict().unreachable(),
				this.membershipView);
		return this.membershipView;
	}

	ProtocolState protocolState(Agreement agreement, boolean leads) {
		return new ProtocolState(this.self, this.clusterId, this.tables, this.seen, this.judge.verdict(), agreement,
				leads);
	}

	@Override
	public List<MemberRecord> live() {
		return this.tables.members().live();
	}

	@Override
	public @Nullable MemberRecord get(NodeId id) {
		return this.tables.members().get(id);
	}

	@Override
	public boolean isLive(NodeId id) {
		return this.tables.members().indexOf(id) >= 0;
	}

	@Override
	public boolean isUnreachable(NodeId id) {
		return this.judge.verdict().unreachable().contains(id);
	}

	/**
	 * Whether at least 80 % of the observers of a member are unreachable. All of them
	 * would be too strict, as two unreachable members may observe each other.
	 */
	boolean isOrphaned(NodeId id) {
		MemberRecord record = this.tables.members().get(id);
		if (record == null || this.judge.verdict().unreachable().isEmpty()) {
			return false;
		}
		Set<NodeId> observers = this.overlay.observersOf(record);
		return 5 * observers.stream().filter(this::isUnreachable).count() >= 4L * observers.size();
	}

	@Override
	public int reachableCount() {
		int present = 0;
		for (MemberRecord record : live()) {
			present += (record.status() != MemberStatus.DOWN && !isUnreachable(record.id())) ? 1 : 0;
		}
		return present;
	}

	@Override
	public boolean isReachableAt(NodeAddress address) {
		MemberRecord record = this.tables.members().at(address);
		return record != null && !isUnreachable(record.id());
	}

	/** When another member last had the same view of the members. */
	long confirmedAt() {
		return this.confirmedAt;
	}

	void onConfirmed(long time) {
		this.confirmedAt = Math.max(this.confirmedAt, time);
	}

	void onResumed() {
		this.confirmedAt = Validity.NEVER;
	}

	void setClockOffset(long clockOffset) {
		this.clockOffset = clockOffset;
	}

	@Override
	public long wallClock(long now) {
		return now + this.clockOffset;
	}

	/** Whether this node is leaving, DOWN or removed. */
	boolean isLeaving() {
		MemberRecord own = own();
		return own == null || own.status().compareTo(MemberStatus.LEAVING) >= 0;
	}

	/**
	 * Describes the group of this node to another group, so that both can decide which of
	 * them continues.
	 */
	GroupSummary summary() {
		NodeId lowest = this.self;
		for (MemberRecord record : live()) {
			if (record.status() != MemberStatus.DOWN && !isUnreachable(record.id())) {
				lowest = record.id();
				break;
			}
		}
		MemberTable members = this.tables.members();
		return new GroupSummary(this.clusterId, Leader.isPrimary(members, this.judge.verdict().unreachable()),
				!members.group().isNew() && members.fullMembers().size() > 0, reachableCount(), lowest);
	}

	/** The joining members that have acknowledged a state in which they are members. */
	Set<NodeId> acknowledged() {
		return this.stable.acknowledged();
	}

	/**
	 * How long changes are collected before they are sent, in ms. In a larger cluster,
	 * more changes can share a frame.
	 */
	long gossipBatchMs() {
		return Math.min(Pacing.MOMENT.ms(), Math.max(1, this.tables.members().size() / 2));
	}

	/** The record of this node; null once it is removed. */
	@Nullable MemberRecord own() {
		MemberTable members = this.tables.members();
		if (this.ownFoundIn != members) {
			this.ownFoundIn = members;
			this.own = members.get(this.self);
		}
		return this.own;
	}

	/**
	 * Merges records that came from a link, or from this node itself if the source is
	 * null.
	 */
	void merge(Delta delta, @Nullable Link source) {
		Delta news = (source != null) ? fromOthers(delta) : delta;
		Tables.Merge merged = this.interner.merge(this.tables, news);
		Tables before = this.tables;
		if (merged.tables() == before) {
			return;
		}
		this.tables = merged.tables();
		for (NodeId id : merged.changes().removed()) {
			MemberRecord last = before.members().get(id);
			if (last != null) {
				this.lastStatuses.put(id, last.status());
			}
		}
		for (NodeData data : news.data()) {
			this.forwardedPort |= Announcement.has(data.metadata(), Announcement.Flag.FORWARDED);
		}
		boolean membersChanged = !before.members().fingerprint().equals(this.tables.members().fingerprint());
		if (membersChanged) {
			this.seen = SeenSet.single(this.tables.members().fingerprint(), this.tables.members().size(),
					this.tables.members().indexOf(this.self));
			this.stable.onSeen(this.tables.members(), this.seen);
			this.overlay = this.interner.overlay(this.tables, this.overlay);
		}
		this.listener.onTablesChanged(before, this.tables, source == null);
		if (membersChanged || !merged.changes().isEmpty()) {
			this.changeListener.onTablesChanged(merged.changes(), membersChanged, source);
		}
	}

	private Delta fromOthers(Delta delta) {
		Collection<NodeId> forgotten = this.stable.forgottenElsewhere(delta, this.tables.members());
		if (!forgotten.isEmpty()) {
			forget(new TombstoneCollector.Forgettable(List.copyOf(forgotten), this.stable.removals()));
		}
		return this.stable.filter(delta, this.self, this.tables);
	}

	void update(List<MemberRecord> records) {
		merge(new Delta(records, List.of(), this.tables.members().removals(), List.of(), List.of()), null);
	}

	void updateStatus(NodeId id, MemberStatus status) {
		MemberRecord record = get(id);
		if (record != null && record.status().compareTo(status) < 0) {
			update(List.of(record.withStatus(status)));
		}
	}

	void update(GroupState group) {
		merge(new Delta(List.of(), List.of(), this.tables.members().removals(), List.of(), List.of(), group), null);
	}

	/** Writes the decisions of this node as the leader. */
	void apply(LeaderActions actions) {
		long removals = this.tables.members().removalsAfter(actions.removed().size());
		merge(new Delta(actions.updates(), actions.removed(), removals, List.of(), List.of(), actions.group()), null);
	}

	void updateObservations(ObservationRow row) {
		merge(new Delta(List.of(), List.of(), this.tables.members().removals(), List.of(row), List.of()), null);
	}

	/**
	 * Adds entries to the metadata of this node. Throws {@link InvalidSettingException}
	 * if the metadata becomes too large.
	 */
	void putMetadata(Map<String, String> entries) {
		NodeData before = ownData();
		Map<String, String> metadata = new TreeMap<>(Announcement.removeFrom(before.metadata()));
		metadata.putAll(entries);
		this.settings.toBuilder().metadata(metadata).build();
		updateMetadata(Announcement.addTo(metadata, this.flags, this.settings.timeoutFactor(),
				Announcement.ipAddresses(before.metadata()), this.output));
	}

	void announceOffers(@Nullable String digest) {
		this.offers = digest;
		if (!Objects.equals(digest, Announcement.offers(ownData().metadata()))) {
			updateMetadata(ownData().metadata());
		}
	}

	/** See {@link Engine#announcedOffers}. */
	Map<NodeId, String> announcedOffers() {
		Map<NodeId, String> digests = new TreeMap<>();
		for (NodeData data : this.tables.data()) {
			String digest = Announcement.offers(data.metadata());
			if (digest != null && !data.id().equals(this.self)) {
				digests.put(data.id(), digest);
			}
		}
		return digests;
	}

	private void updateMetadata(Map<String, String> metadata) {
		updateData(ownData().withMetadata(Announcement.withOffers(metadata, this.offers)));
	}

	void reportLoad(MemberLoad load) {
		updateData(ownData().withLoad(load));
	}

	/**
	 * Publishes the configured settings of this node while the cluster uses different
	 * ones.
	 */
	void announceWantedSettings() {
		GroupSettings announced = this.wanted.equals(group().settings()) ? null : this.wanted;
		if (!Objects.equals(announced, ownData().wanted())) {
			updateData(ownData().withWanted(announced));
		}
	}

	private NodeData ownData() {
		NodeData data = this.tables.data(this.self);
		return (data != null) ? data : NodeData.of(this.self, 0, Map.of());
	}

	private void updateData(NodeData data) {
		merge(new Delta(List.of(), List.of(), this.tables.members().removals(), List.of(), List.of(data)), null);
	}

	/** Compares the incremental fingerprint with a recomputed one. */
	void checkFingerprint() {
		if (!this.tables.members().isConsistent()) {
			notice(Output.Severity.WARN, "fingerprint",
					"The fingerprint of the members table is wrong. Restart this member and report a bug");
		}
	}

	/** Forgets tombstones. Records from before the removals no longer count. */
	void forget(TombstoneCollector.Forgettable forgettable) {
		this.tables = this.tables.forget(forgettable.tombstones());
		this.stable.onForgotten(forgettable.removals());
	}

	/**
	 * Adds the members that have seen this state according to another node. Returns
	 * whether there are new ones.
	 */
	boolean mergeSeen(SeenSet other) {
		SeenSet merged = this.seen.merge(other, this.tables.members().size());
		boolean grown = merged != this.seen;
		this.seen = merged;
		this.stable.onSeen(this.tables.members(), this.seen);
		return grown;
	}

	@Override
	public void perform(Output output) {
		this.output.accept(output);
	}

	@Override
	public void notice(Output.Severity severity, String topic, String message) {
		this.output.accept(new Output.Notice(severity, topic, message));
	}

	/** Is notified of every change of the tables. */
	@FunctionalInterface
	interface ChangeListener {

		/**
		 * The tables have changed.
		 * @param changes the nodes whose records changed
		 * @param members whether the members table's fingerprint changed
		 * @param source the link that the change came from; null for an own change
		 */
		void onTablesChanged(Tables.Changes changes, boolean members, @Nullable Link source);

	}

}
