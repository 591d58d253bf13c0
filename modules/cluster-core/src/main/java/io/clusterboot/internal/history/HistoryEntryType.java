package io.clusterboot.internal.history;

import java.util.Arrays;
import java.util.Optional;

import io.clusterboot.HistoryEntry;

/**
 * The types of entries that this version records in the {@link History}. To record
 * another type, add a constant.
 * <p>
 * A {@link HistoryEntry} contains the external name, so that a node keeps, shows and
 * passes on the entries of a later version. Applications, other members, the dashboard
 * and {@code clusterctl} read these names, so they must not change.
 */
public enum HistoryEntryType {

	JOINED("joined"),

	WEAKLY_UP("weakly-up"),

	UP("up"),

	LEAVING("leaving"),

	EXITING("exiting"),

	REMOVED("removed"),

	UNREACHABLE("unreachable"),

	REACHABLE("reachable"),

	/** The leader or a command has declared a member DOWN. */
	DOWNED("downed"),

	/** A node could not join. */
	REJECTED("rejected"),

	LEADER("leader"),

	PRIMARY_LOST("primary-lost"),

	PRIMARY_GAINED("primary-gained"),

	FOREIGN_CLUSTER("foreign-cluster"),

	/** A singleton has started on a member. */
	OWNER("owner"),

	/** An operator or the application has sent a command. */
	COMMAND("command"),

	/** The membership of the recording node has ended. */
	ENDED("ended");

	private final String externalName;

	HistoryEntryType(String externalName) {
		this.externalName = externalName;
	}

	/** Returns the type of an entry; empty if only a later version knows it. */
	public static Optional<HistoryEntryType> of(HistoryEntry entry) {
		return Arrays.stream(values()).filter((type) -> type.matches(entry)).findFirst();
	}

	/** Returns the value of {@link HistoryEntry#type()}. */
	public String externalName() {
		return this.externalName;
	}

	boolean matches(HistoryEntry entry) {
		return this.externalName.equals(entry.type());
	}

	/** Returns whether such an entry is a removal, or can be one of its causes. */
	public boolean explainsRemoval() {
		return switch (this) {
			case UNREACHABLE, COMMAND, DOWNED, REMOVED -> true;
			case JOINED, WEAKLY_UP, UP, LEAVING, EXITING, REACHABLE, REJECTED, LEADER, PRIMARY_LOST, PRIMARY_GAINED,
					FOREIGN_CLUSTER, OWNER, ENDED ->
				false;
		};
	}

}
