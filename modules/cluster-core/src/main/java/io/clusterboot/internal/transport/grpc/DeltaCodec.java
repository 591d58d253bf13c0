package io.clusterboot.internal.transport.grpc;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.clusterboot.Evidence;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.v1.Wire;

/**
 * Encodes and decodes deltas. Each node id is sent once, and all records refer to it by
 * its index.
 */
final class DeltaCodec {

	private DeltaCodec() {
	}

	static Wire.Delta write(Delta delta) {
		return new Writer().write(delta);
	}

	static Delta read(Wire.Delta wire) throws MalformedFrameException {
		return new Reader(wire).read();
	}

	private static final class Writer {

		private final Wire.Delta.Builder wire = Wire.Delta.newBuilder();

		private final Map<NodeId, Integer> places = new HashMap<>();

		private Wire.Delta write(Delta delta) {
			delta.members().forEach(this::add);
			delta.tombstones().forEach((id) -> this.wire.addTombstones(place(id)));
			delta.rows().forEach(this::add);
			delta.data().forEach(this::add);
			if (delta.group() != null) {
				this.wire.setGroup(ValueCodec.write(delta.group()));
			}
			return this.wire.setRemovals(delta.removals()).build();
		}

		private void add(MemberRecord record) {
			this.wire.addMembers(Wire.MemberRecord.newBuilder()
				.setNode(place(record.id()))
				.setStatus(Wire.MemberStatus.valueOf(record.status().name()))
				.setUpNumber(record.upNumber())
				.addAllRoles(record.roles())
				.setAppVersion(record.appVersion()));
		}

		private void add(ObservationRow row) {
			Wire.ObservationRow.Builder rowOnWire = Wire.ObservationRow.newBuilder()
				.setObserver(place(row.observer()))
				.setVersion(row.version());
			for (Map.Entry<NodeId, Evidence> subject : row.subjects().entrySet()) {
				rowOnWire.addSubjects(Wire.Observation.newBuilder()
					.setSubject(place(subject.getKey()))
					.setEvidence(Wire.Evidence.valueOf(subject.getValue().name())));
			}
			this.wire.addRows(rowOnWire);
		}

		private void add(NodeData data) {
			Wire.NodeData.Builder row = Wire.NodeData.newBuilder()
				.setNode(place(data.id()))
				.setVersion(data.version())
				.putAllMetadata(data.metadata());
			MemberLoad load = data.load();
			if (load != null) {
				row.setLoad(Wire.MemberLoad.newBuilder()
					.setHeap(load.heapPermille())
					.setProcessCpu(load.processCpuPermille())
					.setSystemCpu(load.systemCpuPermille())
					.setQueueDelay(load.queueDelayMicros()));
			}
			if (data.wanted() != null) {
				row.setWanted(ValueCodec.write(data.wanted()));
			}
			this.wire.addData(row);
		}

		private int place(NodeId id) {
			return this.places.computeIfAbsent(id, (unknown) -> {
				this.wire.addNodes(ValueCodec.write(unknown));
				return this.places.size();
			});
		}

	}

	private static final class Reader {

		private final Wire.Delta wire;

		private final List<NodeId> nodes;

		private Reader(Wire.Delta wire) throws MalformedFrameException {
			this.wire = wire;
			this.nodes = new ArrayList<>(
					DecodingLimits.atMost(wire.getNodesCount(), DecodingLimits.NODES, "The number of nodes"));
			for (Wire.NodeId node : wire.getNodesList()) {
				this.nodes.add(ValueCodec.read(node));
			}
			if (new HashSet<>(this.nodes).size() < this.nodes.size()) {
				throw new MalformedFrameException("A node is named twice");
			}
		}

		private Delta read() throws MalformedFrameException {
			return new Delta(members(), tombstones(), DecodingLimits.natural(this.wire.getRemovals(), "The removals"),
					rows(), data(), this.wire.hasGroup() ? ValueCodec.read(this.wire.getGroup()) : null);
		}

		private List<MemberRecord> members() throws MalformedFrameException {
			int count = DecodingLimits.atMost(this.wire.getMembersCount(), Limits.MEMBERS, "The number of members");
			List<MemberRecord> members = new ArrayList<>(count);
			BitSet named = new BitSet();
			for (Wire.MemberRecord member : this.wire.getMembersList()) {
				members.add(MemberRecord.of(node(member.getNode(), named, "A member"),
						DecodingLimits.constant(MemberStatus.class, member.getStatus()),
						DecodingLimits.atMost(member.getUpNumber(), Integer.MAX_VALUE, "The upNumber"),
						DecodingLimits.roles(member.getRolesList()),
						DecodingLimits.name(member.getAppVersion(), "the application's version")));
			}
			return members;
		}

		private List<NodeId> tombstones() throws MalformedFrameException {
			int count = DecodingLimits.atMost(this.wire.getTombstonesCount(), DecodingLimits.NODES,
					"The number of tombstones");
			List<NodeId> tombstones = new ArrayList<>(count);
			BitSet named = new BitSet();
			for (int i = 0; i < count; i++) {
				tombstones.add(node(this.wire.getTombstones(i), named, "A tombstone"));
			}
			return tombstones;
		}

		private List<ObservationRow> rows() throws MalformedFrameException {
			int count = DecodingLimits.atMost(this.wire.getRowsCount(), Limits.MEMBERS,
					"The number of observation rows");
			List<ObservationRow> rows = new ArrayList<>(count);
			BitSet named = new BitSet();
			int observations = 0;
			for (Wire.ObservationRow row : this.wire.getRowsList()) {
				observations = DecodingLimits.atMost(observations + row.getSubjectsCount(), DecodingLimits.OBSERVATIONS,
						"The number of observations");
				rows.add(new ObservationRow(node(row.getObserver(), named, "An observer"),
						DecodingLimits.natural(row.getVersion(), "A row's version"), subjects(row)));
			}
			return rows;
		}

		private SortedMap<NodeId, Evidence> subjects(Wire.ObservationRow row) throws MalformedFrameException {
			DecodingLimits.atMost(row.getSubjectsCount(), Limits.MEMBERS, "The number of subjects");
			SortedMap<NodeId, Evidence> subjects = new TreeMap<>();
			BitSet named = new BitSet();
			for (Wire.Observation observation : row.getSubjectsList()) {
				subjects.put(node(observation.getSubject(), named, "A subject"),
						DecodingLimits.constant(Evidence.class, observation.getEvidence()));
			}
			return subjects;
		}

		private List<NodeData> data() throws MalformedFrameException {
			int count = DecodingLimits.atMost(this.wire.getDataCount(), Limits.MEMBERS, "The number of node data rows");
			List<NodeData> data = new ArrayList<>(count);
			BitSet named = new BitSet();
			for (Wire.NodeData row : this.wire.getDataList()) {
				data.add(NodeData.of(node(row.getNode(), named, "A node with data"),
						DecodingLimits.natural(row.getVersion(), "A row's version"),
						DecodingLimits.metadata(row.getMetadataMap()), row.hasLoad() ? load(row.getLoad()) : null,
						row.hasWanted() ? ValueCodec.read(row.getWanted()) : null));
			}
			return data;
		}

		private static MemberLoad load(Wire.MemberLoad wire) throws MalformedFrameException {
			return new MemberLoad(DecodingLimits.atMost(wire.getHeap(), 1000, "A load"),
					DecodingLimits.atMost(wire.getProcessCpu(), 1000, "A load"),
					DecodingLimits.atMost(wire.getSystemCpu(), 1000, "A load"),
					DecodingLimits.atMost(wire.getQueueDelay(), MemberLoad.MAX_QUEUE_DELAY_MICROS, "A queue delay"));
		}

		private NodeId node(int place, BitSet named, String what) throws MalformedFrameException {
			DecodingLimits.atMost(place, this.nodes.size() - 1, "The place of a node");
			return this.nodes.get(DecodingLimits.once(place, named, what));
		}

	}

}
