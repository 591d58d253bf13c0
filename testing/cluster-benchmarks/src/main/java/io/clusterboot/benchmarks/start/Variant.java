package io.clusterboot.benchmarks.start;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The variants of the application. */
enum Variant {

	/** The application without the starter on its class path. */
	plain(Build.PLAIN, Setup.DEFAULTS),

	/**
	 * The application with the starter and default settings, which forms a cluster of one
	 * node.
	 */
	starter(Build.STARTER, Setup.DEFAULTS),

	/** Like {@link #starter}, with the starter of another build. */
	baselineStarter(Build.BASELINE, Setup.DEFAULTS),

	/** Like {@link #starter}, with a shared secret. */
	secret(Build.STARTER, Setup.SECRET),

	/** Like {@link #secret}, with the starter of another build. */
	baselineSecret(Build.BASELINE, Setup.SECRET),

	/** The application with the starter and one seed node that is running. */
	seed(Build.STARTER, Setup.SEED),

	/** Like {@link #seed}, with the starter of another build. */
	baselineSeed(Build.BASELINE, Setup.SEED);

	private final Build build;

	private final Setup setup;

	Variant(Build build, Setup setup) {
		this.build = build;
		this.setup = setup;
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
			case secret -> Optional.of(baselineSecret);
			case seed -> Optional.of(baselineSeed);
			case plain, baselineStarter, baselineSecret, baselineSeed -> Optional.empty();
		};
	}

	/**
	 * Returns the variant that differs only in having no secret.
	 * @return the variant, or empty if this one has no secret
	 */
	Optional<Variant> withoutSecret() {
		return switch (this) {
			case secret -> Optional.of(starter);
			case baselineSecret -> Optional.of(baselineStarter);
			case plain, starter, baselineStarter, seed, baselineSeed -> Optional.empty();
		};
	}

	/**
	 * Returns the arguments of the application.
	 * @param seedPort the port of the seed node
	 * @return the arguments
	 */
	List<String> arguments(int seedPort) {
		Stream<String> own = switch (this.setup) {
			case DEFAULTS -> Stream.empty();
			case SECRET -> Stream.of("--clusterboot.security.secret=" + UUID.randomUUID());
			case SEED -> Stream.of("--clusterboot.seed-nodes=127.0.0.1:" + seedPort);
		};
		return Stream.concat(Stream.of("--server.port=0", "--clusterboot.host=127.0.0.1", "--clusterboot.port=0"), own)
			.toList();
	}

	private enum Setup {

		DEFAULTS, SECRET, SEED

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
