package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.internal.secret.SharedSecret;
import io.clusterboot.spring.autoconfigure.InsecureClusterException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * {@link AbstractFailureAnalyzer} for {@link InsecureClusterException}.
 */
class InsecureClusterFailureAnalyzer extends AbstractFailureAnalyzer<InsecureClusterException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InsecureClusterException cause) {
		boolean listed = cause.getProperty().equals("clusterboot.seed-nodes");
		String description = """
				The cluster could not start. %s '%s', which other machines can reach, but TLS is not configured. \
				Any process that can reach the port could join the cluster and remove members."""
			.formatted(cause.getProperty() + (listed ? " lists this member as" : " is"), cause.getHost());
		String action = """
				Choose one of these options:

				    - Set clusterboot.security.secret to the same secret on all members. %s
				    - To use certificates, configure an SSL bundle and set clusterboot.ssl.bundle to its name.
				    - If you trust the network, set clusterboot.security.insecure=true.
				    - If all members run on this machine, %s.""".formatted(SharedSecret.HOW_TO_CREATE,
				listed ? "list them as localhost" : "set " + cause.getProperty() + " to 127.0.0.1 or remove it");
		return new FailureAnalysis(description, action, cause);
	}

}
