package io.clusterboot.internal.publishing;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.Capability;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import org.slf4j.Logger;

/**
 * Logs when the cluster begins and ceases to have members without a capability of this
 * build, as in a rolling update. Used by the event thread.
 */
final class CapabilityLog {

	private final Logger logger;

	private final Set<Capability> missing = EnumSet.noneOf(Capability.class);

	CapabilityLog(Logger logger) {
		this.logger = logger;
	}

	void observe(ClusterState state) {
		if (state.members().isEmpty()) {
			return;
		}
		for (Capability capability : Capability.values()) {
			if (state.allSupport(capability)) {
				if (this.missing.remove(capability)) {
					this.logger.info("All members support {}", capability);
				}
			}
			else if (this.missing.add(capability)) {
				List<Member> without = state.members()
					.stream()
					.filter((member) -> !member.supports(capability))
					.toList();
				this.logger.info(
						"Not all members support {}: {} of {} do not announce it, such as {}. "
								+ "This is expected while members of an earlier build run",
						capability, without.size(), state.members().size(), without.get(0).address());
			}
		}
	}

}
