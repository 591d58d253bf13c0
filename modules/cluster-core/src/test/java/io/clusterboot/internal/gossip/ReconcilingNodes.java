package io.clusterboot.internal.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.NodeId;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;

/**
 * Two nodes that reconcile their tables, and all records that they have sent to each
 * other.
 */
class ReconcilingNodes {

	Tables one;

	Tables other;

	final List<Delta> sent = new ArrayList<>();

	ReconcilingNodes(Tables one, Tables other) {
		this.one = one;
		this.other = other;
	}

	/** Two nodes that have each missed some changes of a cluster. */
	static ReconcilingNodes random(int size, int changes, Random random) {
		Writers writers = new Writers(size, random);
		Tables all = Writers.established(size);
		ReconcilingNodes nodes = new ReconcilingNodes(all, all);
		int missed = random.nextInt(101);
		for (int i = 0; i < changes; i++) {
			Tables.Merge change = writers.write(all);
			all = change.tables();
			Delta changedRecords = Writers.changedRecords(change);
			if (random.nextInt(100) >= missed) {
				nodes.one = nodes.one.merge(changedRecords).tables();
			}
			if (random.nextInt(100) >= missed) {
				nodes.other = nodes.other.merge(changedRecords).tables();
			}
		}
		return nodes;
	}

	boolean isSettled() {
		return this.one.digest().equals(this.other.digest());
	}

	/** The number of nodes whose records differ between the two. */
	int differences() {
		Set<NodeId> ids = new TreeSet<>();
		this.one.members().live().stream().map(MemberRecord::id).forEach(ids::add);
		this.other.members().live().stream().map(MemberRecord::id).forEach(ids::add);
		ids.removeIf((id) -> this.one.hashOf(id).equals(this.other.hashOf(id)));
		return ids.size();
	}

	/** Each of the two starts a reconciliation. */
	void exchange() {
		reconcile();
		swap();
		reconcile();
		swap();
	}

	private void swap() {
		Tables first = this.one;
		this.one = this.other;
		this.other = first;
	}

	/** The first of the two starts a reconciliation. */
	void reconcile() {
		int members = this.one.members().size();
		if (members <= Reconciliation.SMALL_CLUSTER_SIZE) {
			Delta everything = this.one.toDelta();
			send(everything, Reconciliation.missingFrom(this.other, everything));
			return;
		}
		List<Fingerprint> sums = Reconciliation.sums(this.one, Reconciliation.bucketCount(members));
		List<Integer> differing = Reconciliation.differingBuckets(this.other, sums);
		Map<Long, Fingerprint> hashes = Reconciliation.hashes(this.other, sums.size(), differing);
		Reconciliation.Exchange exchange = Reconciliation.exchange(this.one, sums.size(), differing, hashes);
		Delta answer = exchange.wanted().isEmpty() ? Delta.EMPTY
				: Reconciliation.records(this.other, exchange.wanted());
		send(exchange.delta(), answer);
	}

	private void send(Delta delta, Delta answer) {
		this.sent.add(delta);
		this.sent.add(answer);
		this.other = this.other.merge(delta).tables();
		this.one = this.one.merge(answer).tables();
	}

}
