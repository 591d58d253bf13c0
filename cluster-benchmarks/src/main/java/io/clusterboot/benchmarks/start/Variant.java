package io.clusterboot.benchmarks.start;

import java.util.List;
import java.util.Optional;

/** The variants of the application. */
enum Variant {

	/** The application without the starter on its class path. */
	plain(Build.PLAIN, false),

	/**
	 * The application with the starter and default settings, which forms a cluster of one
	 * node.
	 */
	starter(Build.STARTER, false),

	/** Like {@link #starter}, with the starter of another build. */
	baselineStarter(Build.BASELINE, false),

	/** The application with the starter and one seed node that is running. */
	seed(Build.STARTER, true),

	/** Like {@link #seed}, with the starter of another build. */
	baselineSeed(Build.BASELINE, true);

	private final Build build;

	private final boolean joins;

	Variant(Build build, boolean joins) {
		this.build = build;
		this.joins = joins;
	}

	Build build() {
		return this.build;
	}

	/**
	 * Returns the variant that differs only in the build of the starter.
	 * @return the variant of the baseline, or empty if there is none to compare with
	 */
	Optional<Variant> baseline() {
		return switch (this) {
			case starter -> Optional.of(baselineStarter);
			case seed -> Optional.of(baselineSeed);
			case plain, baselineStarter, baselineSeed -> Optional.empty();
		};
	}

	/**
	 * Returns the arguments of the application.
	 * @param seedPort the port of the seed node
	 * @return the arguments
	 */
	List<String> arguments(int seedPort) {
		List<String> anyPort = List.of("--server.port=0", "--clusterboot.port=0");
		return this.joins ? List.of(anyPort.get(0), anyPort.get(1), "--clusterboot.seed-nodes=127.0.0.1:" + seedPort)
				: anyPort;
	}

	/** The jars of the application. */
	enum Build {

		/** Without the starter. */
		PLAIN,

		/** With the starter of this build. */
		STARTER,

		/** With the starter of another build. */
		BASELINE

	}

}
