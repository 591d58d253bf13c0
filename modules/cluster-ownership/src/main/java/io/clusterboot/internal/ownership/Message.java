package io.clusterboot.internal.ownership;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.time.LeaseTimes;
import org.jspecify.annotations.Nullable;

/**
 * A message between the session of a process and the coordinator at the leader. Messages
 * may be lost, repeated, late or out of order.
 */
public sealed interface Message {

	/**
	 * From the session: its claims. Each report requests a renewal of the lease.
	 *
	 * @param process the id of the process
	 * @param registration the number under which the receiver has registered the session;
	 * 0 for none
	 * @param number rises with each report
	 * @param sentAt the time by the clock of the process
	 * @param highest the highest registration or token that the process knows
	 * @param runningFor how long the process has been running, in ms
	 * @param remembersFor for how long its node has known the members of its group, in
	 * ms; it forgets them when it joins again. Only a leader of the first release reads
	 * it
	 * @param formerOwnersFor for how long processes that are no longer members may own
	 * keys, as far as this process knows, in ms
	 * @param otherGroupFor for how long members of another group may own keys, in ms.
	 * Only a leader of the first release reads it, and the safe value is
	 * {@link LeaseTimes#end}
	 * @param complete whether these are all claims; otherwise those that are new or
	 * changed
	 * @param claims the claims
	 * @param released the claims that have ended, unless the report is complete
	 * @param position null unless the registration asks for batches, in which case no
	 * report is {@code complete}
	 */
	record Report(long process, long registration, long number, long sentAt, long highest, long runningFor,
			long remembersFor, long formerOwnersFor, long otherGroupFor, boolean complete, List<Claim> claims,
			List<Release> released, @Nullable Position position) implements Message {

		public Report {
			claims = List.copyOf(claims);
			released = List.copyOf(released);
		}

		boolean hasChanges() {
			return !this.claims.isEmpty() || !this.released.isEmpty();
		}

	}

	/**
	 * From the coordinator: asks the session to report all claims under a new number. A
	 * session accepts only a number that is higher than all that it knows, and then
	 * ignores all coordinators that it reported to before.
	 *
	 * @param registration the number
	 * @param batches whether the coordinator reads batches of changes; one of the first
	 * release needs complete reports
	 */
	record Registration(long registration, boolean batches) implements Message {
	}

	/**
	 * From the coordinator: renews the lease, and changes the state of claims.
	 *
	 * @param registration the number under which the session is registered
	 * @param number the number of the last report that the coordinator has received
	 * @param sentAt the time of the last report; the lease starts then
	 * @param highest the highest token that the coordinator knows
	 * @param grants the claims that now own their keys
	 * @param revoked claims of the session that no longer own their keys
	 * @param recalled the claims whose keys the session must release
	 * @param waiting the claims whose keys have another owner
	 * @param keys the state of keys that the session claims
	 * @param position null unless the session reports in batches
	 * @param timeoutFactor by how much this lease lasts longer
	 */
	record Answer(long registration, long number, long sentAt, long highest, List<Grant> grants, List<Long> revoked,
			List<Long> recalled, List<Long> waiting, List<KeyState> keys, @Nullable Position position,
			int timeoutFactor) implements Message {

		public Answer {
			grants = List.copyOf(grants);
			revoked = List.copyOf(revoked);
			recalled = List.copyOf(recalled);
			waiting = List.copyOf(waiting);
			keys = List.copyOf(keys);
		}

		/**
		 * Whether the coordinator counts each key of the session that it does not revoke.
		 */
		boolean renews() {
			return this.position == null || this.position.whole();
		}

		boolean hasChanges() {
			return !this.grants.isEmpty() || !this.recalled.isEmpty() || !this.waiting.isEmpty()
					|| !this.keys.isEmpty();
		}

	}

	/**
	 * How far the batches of one registration have come. Each side numbers its messages
	 * that have changes, from 1, and keeps them until the other side has received them.
	 * So a renewal needs no content.
	 *
	 * @param sent the number of this batch; in a message without changes, that of the
	 * last batch
	 * @param received the last batch of the other side that has arrived, with all before
	 * it
	 * @param whole in a report, whether the batches up to {@code sent} have all claims
	 * that the session had when it registered. In an answer, whether the coordinator has
	 * these batches and lists all revoked claims; only then is the lease renewed
	 * @param check in an answer, rises to ask for all releases so far. In a report, the
	 * check that the batches up to {@code sent} fulfil. From 1; earlier builds send 0
	 */
	record Position(long sent, long received, boolean whole, long check) {
	}

	/**
	 * From a leader whose term has ended to its possible successors: only these processes
	 * can own keys. See {@link Succession}.
	 *
	 * @param ballots the ballots of the term
	 * @param owners the processes
	 */
	record Handover(List<Long> ballots, List<Owner> owners) implements Message {

		public Handover {
			ballots = List.copyOf(ballots);
			owners = List.copyOf(owners);
		}

	}

	/**
	 * A process that may own keys.
	 *
	 * @param process the id of the process
	 * @param member its node when it last reported
	 */
	record Owner(long process, NodeId member) {
	}

	/**
	 * A process owns a key, or waits for it.
	 *
	 * @param number identifies the claim within the process
	 * @param kind how the owner is chosen
	 * @param key the key
	 * @param token the fencing token; 0 while the process waits
	 * @param age since when the process has waited for the key or owned it, in ms
	 * @param checkpoint the last known checkpoint
	 * @param knownOwner the token of another process that owned the key when this process
	 * last heard of it; 0 for none
	 * @param patient whether it waits long enough for a release that is on its way
	 */
	record Claim(long number, ClaimKind kind, String key, long token, long age, Checkpoint checkpoint, long knownOwner,
			boolean patient) {
	}

	/**
	 * A claim has ended.
	 *
	 * @param number the number of the claim
	 * @param checkpoint the last checkpoint
	 * @param abandoned whether its work has not ended in time, which counts as a crash
	 */
	record Release(long number, Checkpoint checkpoint, boolean abandoned) {
	}

	/**
	 * A claim now owns its key.
	 *
	 * @param number the number of the claim
	 * @param token the fencing token
	 * @param checkpoint what the former owners have recorded
	 * @param released whether the former owner has released the key; otherwise it crashed
	 * or lost its lease
	 * @param vacancy for how long a lock has been free
	 * @param formerToken the token of the last holder of a shard; 0 if the leader knows
	 * none, and for other keys
	 */
	record Grant(long number, long token, Checkpoint checkpoint, boolean released, Vacancy vacancy, long formerToken) {

		public Grant(long number, long token, Checkpoint checkpoint, boolean released, Vacancy vacancy) {
			this(number, token, checkpoint, released, vacancy, 0);
		}

	}

	/**
	 * The state of a key.
	 *
	 * @param key the key
	 * @param owner the address of the owner
	 * @param token its fencing token
	 * @param age since when it has owned the key, in ms
	 * @param checkpoint the last checkpoint
	 * @param backedUp whether the next owner will know the checkpoint
	 * @param kind whether it is a singleton or a lock
	 */
	record KeyState(String key, NodeAddress owner, long token, long age, Checkpoint checkpoint, boolean backedUp,
			ClaimKind kind) {
	}

}
