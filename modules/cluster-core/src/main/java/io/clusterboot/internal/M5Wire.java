package io.clusterboot.internal;

import java.util.Map;

import io.clusterboot.Capability;
import io.clusterboot.Member;

/**
 * What this build sends or reads only for nodes of 0.1.0-M5. Such a node falls back to a
 * protocol that this build does not speak, unless it receives these values.
 * <p>
 * Delete this class, and reserve the fields that it fills, when 0.1.0-M5 is no longer the
 * release that must run next to this build. The announcement then takes its names from
 * {@link Capability}.
 */
public final class M5Wire {

	/** The names with which the metadata {@code clusterboot.supports} begins. */
	public static final String SUPPORTS = "announcements,jobs,succession,standby,quiet";

	/**
	 * The keys under which a node of 0.1.0-M5 publishes its ports while it is on standby,
	 * each with the key that it stands for.
	 */
	public static final Map<String, String> STANDBY_PORTS = Map.of("http~port", "http-port", "grpc~port", "grpc-port");

	private M5Wire() {
	}

	/**
	 * Returns whether a member can be the hub of topics. A node of 0.1.0-M5 whose
	 * metadata has no room for {@link #SUPPORTS} answers a hub, but never acts as one.
	 */
	public static boolean mayBeHub(Member member) {
		return member.supports(Capability.QUIET);
	}

}
