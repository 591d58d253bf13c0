package io.clusterboot.internal.node;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.MemberStatus;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NotMemberException;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.state.MemberRecord;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands of applications and operators.
 */
final class Commands {

	private Commands() {
	}

	/**
	 * Executes a command.
	 * @param command the command
	 * @param joining takes the metadata outside a cluster
	 * @param member the member; null outside a cluster
	 * @return the reason of a failure; null after success
	 */
	static @Nullable RuntimeException execute(Input.Command command, JoiningPhase joining,
			@Nullable MemberPhase member) {
		Membership membership = (member != null) ? member.membership : null;
		if (command instanceof Input.LeaveMember leave) {
			return raiseStatus(membership, leave.member(), MemberStatus.LEAVING);
		}
		if (command instanceof Input.TakeOver) {
			if (member == null) {
				return new NotMemberException("This node is not a member of a cluster");
			}
			member.takeOver();
			return null;
		}
		if (command instanceof Input.DownMember down) {
			if (member != null && member.leadership.primarySince() == Long.MAX_VALUE) {
				return new NotPrimaryException("Only the primary group can remove members, and this member is not "
						+ "in it. If the missing seed nodes have stopped permanently, use the take-over "
						+ "operation first");
			}
			return raiseStatus(membership, down.member(), MemberStatus.DOWN);
		}
		if (command instanceof Input.PutMetadata put) {
			return putMetadata(joining, membership, put);
		}
		if (command instanceof Input.ReportLoad report) {
			if (membership != null) {
				membership.reportLoad(report.load());
			}
			return null;
		}
		// Leave: outside a cluster there is nothing to do
		if (membership != null) {
			membership.updateStatus(membership.self, MemberStatus.LEAVING);
		}
		return null;
	}

	private static @Nullable RuntimeException raiseStatus(@Nullable Membership membership, NodeAddress address,
			MemberStatus status) {
		MemberRecord record = (membership != null) ? membership.tables().members().at(address) : null;
		if (membership == null || record == null) {
			return new NoSuchMemberException(address);
		}
		membership.updateStatus(record.id(), status);
		return null;
	}

	private static @Nullable RuntimeException putMetadata(JoiningPhase joining, @Nullable Membership membership,
			Input.PutMetadata put) {
		if (membership == null && !ProcessMetadata.isOfProcess(put.entries())) {
			return new NotMemberException("This node is not a member of a cluster");
		}
		try {
			if (membership != null) {
				membership.putMetadata(put.entries());
			}
			else {
				joining.putMetadata(put.entries());
			}
			return null;
		}
		catch (InvalidSettingException ex) {
			return ex;
		}
	}

}
