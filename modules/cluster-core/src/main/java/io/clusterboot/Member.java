package io.clusterboot;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

/**
 * A member in a {@link ClusterState}.
 */
public final class Member {

	/**
	 * The metadata key whose value {@code true} puts a member on {@linkplain #isStandby()
	 * standby}. With any other value, the member is active.
	 */
	public static final String STANDBY_KEY = "clusterboot.standby";

	private final NodeId id;

	private final MemberStatus status;

	private final boolean reachable;

	private final SortedSet<String> roles;

	private final int upNumber;

	private final String appVersion;

	private final Map<String, String> metadata;

	private final Set<Capability> capabilities;

	private final @Nullable MemberLoad load;

	private Member(Builder from) {
		this.id = from.id;
		this.status = from.status;
		this.reachable = from.reachable;
		this.roles = from.roles;
		this.upNumber = from.upNumber;
		this.appVersion = from.appVersion;
		this.metadata = from.metadata;
		this.capabilities = from.capabilities;
		this.load = from.load;
	}

	/**
	 * Returns a builder for a reachable member that is {@link MemberStatus#UP} and has no
	 * roles and no capabilities.
	 */
	public static Builder builder(NodeId id) {
		return new Builder(id);
	}

	/** Returns a builder with the values of this member. */
	public Builder toBuilder() {
		return new Builder(this);
	}

	public NodeId id() {
		return this.id;
	}

	public MemberStatus status() {
		return this.status;
	}

	/**
	 * Returns whether the member is considered reachable. By default, a member is
	 * unreachable when most of its observers cannot reach it.
	 */
	public boolean reachable() {
		return this.reachable;
	}

	public SortedSet<String> roles() {
		return this.roles;
	}

	/**
	 * Returns the number that the leader assigns when the member becomes UP. Older
	 * members have smaller numbers. The number is 0 before the member is UP.
	 */
	public int upNumber() {
		return this.upNumber;
	}

	/** Returns the version of the application; empty if none is configured. */
	public String appVersion() {
		return this.appVersion;
	}

	/** Returns the entries that the member publishes, such as its HTTP port or zone. */
	public Map<String, String> metadata() {
		return this.metadata;
	}

	/** Returns the member's load; null if the member reports none. */
	public @Nullable MemberLoad load() {
		return this.load;
	}

	public NodeAddress address() {
		return this.id.address();
	}

	/**
	 * Returns whether the member is on standby. Such a member runs no singletons or
	 * entities, and routers send it only broadcasts and local messages.
	 */
	public boolean isStandby() {
		return "true".equals(this.metadata.get(STANDBY_KEY));
	}

	public boolean hasRole(String role) {
		return this.roles.contains(role);
	}

	/** Returns whether the member has announced a capability. */
	public boolean supports(Capability capability) {
		return this.capabilities.contains(capability);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return this == other || (other instanceof Member that && values().equals(that.values()));
	}

	@Override
	public int hashCode() {
		return values().hashCode();
	}

	@Override
	public String toString() {
		return "Member[id=" + this.id + ", status=" + this.status + ", reachable=" + this.reachable + ", roles="
				+ this.roles + ", upNumber=" + this.upNumber + ", appVersion=" + this.appVersion + ", metadata="
				+ this.metadata + ", capabilities=" + this.capabilities + ", load=" + this.load + "]";
	}

	private List<@Nullable Object> values() {
		return Arrays.asList(this.id, this.status, this.reachable, this.roles, this.upNumber, this.appVersion,
				this.metadata, this.capabilities, this.load);
	}

	/**
	 * Builds a {@link Member}. The builder keeps the collections that it receives and
	 * does not copy them.
	 */
	public static final class Builder {

		private final NodeId id;

		private MemberStatus status = MemberStatus.UP;

		private boolean reachable = true;

		private SortedSet<String> roles = Collections.emptySortedSet();

		private int upNumber;

		private String appVersion = "";

		private Map<String, String> metadata = Map.of();

		private Set<Capability> capabilities = Set.of();

		private @Nullable MemberLoad load;

		private Builder(NodeId id) {
			this.id = id;
		}

		private Builder(Member from) {
			this.id = from.id;
			this.status = from.status;
			this.reachable = from.reachable;
			this.roles = from.roles;
			this.upNumber = from.upNumber;
			this.appVersion = from.appVersion;
			this.metadata = from.metadata;
			this.capabilities = from.capabilities;
			this.load = from.load;
		}

		public Builder status(MemberStatus status) {
			this.status = status;
			return this;
		}

		public Builder reachable(boolean reachable) {
			this.reachable = reachable;
			return this;
		}

		public Builder roles(SortedSet<String> roles) {
			this.roles = roles;
			return this;
		}

		public Builder upNumber(int upNumber) {
			this.upNumber = upNumber;
			return this;
		}

		public Builder appVersion(String appVersion) {
			this.appVersion = appVersion;
			return this;
		}

		public Builder metadata(Map<String, String> metadata) {
			this.metadata = metadata;
			return this;
		}

		public Builder capabilities(Set<Capability> capabilities) {
			this.capabilities = capabilities;
			return this;
		}

		public Builder load(@Nullable MemberLoad load) {
			this.load = load;
			return this;
		}

		public Builder roles(String... roles) {
			return roles(new TreeSet<>(List.of(roles)));
		}

		public Member build() {
			return new Member(this);
		}

	}

}
