package io.clusterboot.lighthouse;

import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.spring.OnEachMember;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Logs a warning if the members do not agree on the state of the cluster for 30 seconds.
 * A normal change takes less time, so an operator may have to act.
 */
@Component
class AgreementMonitor {

	private static final Logger logger = LoggerFactory.getLogger(AgreementMonitor.class);

	private static final long CHECK_INTERVAL_SECONDS = 5;

	/** The first warning follows after 30 s without agreement. */
	static final int CHECKS_BEFORE_REPORT = 6;

	/** The warning is repeated every 5 min. */
	static final int CHECKS_BETWEEN_REPORTS = 60;

	private final Cluster cluster;

	private int checksWithoutAgreement;

	AgreementMonitor(Cluster cluster) {
		this.cluster = cluster;
	}

	@OnEachMember
	@Scheduled(initialDelay = CHECK_INTERVAL_SECONDS, fixedDelay = CHECK_INTERVAL_SECONDS, timeUnit = TimeUnit.SECONDS)
	void check() {
		ClusterState state = this.cluster.state();
		if (!state.agreed() && state.clusterId() != null && !state.isPrimary()) {
			// In this case, the membership logs what the group waits for.
			this.checksWithoutAgreement = 0;
			return;
		}
		if (!state.agreed()) {
			this.checksWithoutAgreement++;
			int overdue = this.checksWithoutAgreement - CHECKS_BEFORE_REPORT;
			if (overdue >= 0 && overdue % CHECKS_BETWEEN_REPORTS == 0) {
				logger.warn(
						"No agreement for {} s, so no member can be added or removed: {}. "
								+ "Check the logs of the named members, and the network to them",
						this.checksWithoutAgreement * CHECK_INTERVAL_SECONDS, String.join("; ", state.blockedBy()));
			}
			return;
		}
		if (this.checksWithoutAgreement >= CHECKS_BEFORE_REPORT) {
			logger.info("Agreement reached again: {} members", state.members().size());
		}
		this.checksWithoutAgreement = 0;
	}

}
