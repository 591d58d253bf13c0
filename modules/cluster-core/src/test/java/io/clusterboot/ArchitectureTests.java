package io.clusterboot;

import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.ClassesShould;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import io.clusterboot.internal.time.Lateness;
import io.clusterboot.internal.time.Timing;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the package dependencies of the engine, and that the protocol is a pure function
 * of its inputs, so that a simulation can replay it from a seed.
 */
class ArchitectureTests {

	/** The public types. */
	private static final String API = "api";

	/** The messages on the wire, generated from the protobuf sources. */
	private static final String WIRE = "v1";

	/** Packages without threads, clocks, input, output or randomness of their own. */
	private static final String[] PROTOCOL = Stream
		.concat(Stream.of("io.clusterboot", "io.clusterboot.settings"),
				Stream
					.of("time", "state", "overlay", "detection", "agreement", "downing", "joining", "gossip",
							"protocol", "election", "node")
					.map((name) -> "io.clusterboot.internal." + name))
		.toArray(String[]::new);

	private static final JavaClasses ENGINE = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.clusterboot");

	private static final JavaClasses HAND_WRITTEN = ENGINE
		.that(not(resideInAPackage("io.clusterboot.internal." + WIRE)));

	@Test
	void packagesImportOnlyAllowedPackages() {
		Map<String, String[]> packages = new LinkedHashMap<>();
		packages.put(WIRE, row());
		packages.put(API, row());
		packages.put("logging", row());
		packages.put("time", row(API));
		packages.put("secret", row(API, "logging"));
		packages.put("state", row(API));
		packages.put("overlay", row(API, "state"));
		packages.put("detection", row(API, "time", "state", "overlay"));
		packages.put("agreement", row(API, "time", "state"));
		packages.put("downing", row(API, "time", "state"));
		packages.put("joining", row(API, "time", "state"));
		packages.put("gossip", row(API, "time", "state", "overlay"));
		packages.put("protocol", row(API, "state", "joining"));
		packages.put("election", row(API, "time", "state", "detection", "agreement", "joining", "protocol"));
		packages.put("node", row(API, "time", "state", "overlay", "detection", "agreement", "downing", "joining",
				"gossip", "protocol", "election"));
		packages.put("transport", row(API, "time", "state", "joining", "gossip", "protocol", "node"));
		packages.put("transport.grpc", row(WIRE, API, "time", "logging", "secret", "state", "joining", "gossip",
				"protocol", "node", "transport"));
		packages.put("health", row(API, "time", "logging", "transport"));
		packages.put("offers", row(API));
		packages.put("feature", row(API, "time", "logging", "health", "offers"));
		packages.put("history", row(API, "logging"));
		packages.put("publishing",
				row(API, "time", "logging", "state", "protocol", "transport", "health", "feature", "history"));
		packages.put("splits", row(API, "time", "logging", "joining", "protocol", "transport", "health", "feature"));
		packages.put("runtime", row(API, "time", "logging", "joining", "protocol", "election", "node", "transport",
				"health", "offers", "feature", "history", "publishing", "splits"));
		LayeredArchitecture table = layeredArchitecture().consideringOnlyDependenciesInLayers()
			.withOptionalLayers(true);
		for (String name : packages.keySet()) {
			table = table.layer(name)
				.definedBy(name.equals(API)
						? new String[] { "io.clusterboot", "io.clusterboot.settings", "io.clusterboot.internal" }
						: new String[] { "io.clusterboot.internal." + name });
		}
		for (Map.Entry<String, String[]> row : packages.entrySet()) {
			LayeredArchitecture.LayerDependencySpecification imports = table.whereLayer(row.getKey());
			table = (row.getValue().length == 0) ? imports.mayNotAccessAnyLayer()
					: imports.mayOnlyAccessLayers(row.getValue());
		}
		table.ensureAllClassesAreContainedInArchitecture().check(ENGINE);
	}

	@Test
	void packagesHaveNoCyclicDependencies() {
		check(slices().matching("io.clusterboot.(**)").should().beFreeOfCycles());
	}

	@Test
	void protocolUsesNoThreadsFilesSocketsOrLoggers() {
		check(noProtocolClass().dependOnClassesThat(resideInAnyPackage("java.io..", "java.net..", "java.nio.channels..",
				"java.nio.file..", "org.slf4j..", "io.grpc..", "io.netty..", "com.google.protobuf..")
			.or(belongToAnyOf(Thread.class, ThreadLocal.class, Timer.class))));
	}

	@Test
	void onlyThePublicApiUsesFutures() {
		DescribedPredicate<JavaClass> concurrency = resideInAPackage("java.util.concurrent..");
		check(noClasses().that()
			.resideInAnyPackage(PROTOCOL)
			.and()
			.resideOutsideOfPackage("io.clusterboot")
			.should()
			.dependOnClassesThat(concurrency));
		check(noClasses().that()
			.resideInAPackage("io.clusterboot")
			.should()
			.dependOnClassesThat(concurrency
				.and(not(belongToAnyOf(CompletableFuture.class, CompletionStage.class, Executor.class)))));
	}

	@Test
	void protocolReadsNoClock() {
		check(noProtocolClass().dependOnClassesThat(assignableTo(Clock.class)));
		check(noProtocolClass().accessTargetWhere(member(resideInAPackage("java.time.."), "now")));
		check(noProtocolClass()
			.accessTargetWhere(member(belongToAnyOf(System.class), "currentTimeMillis", "nanoTime")));
	}

	@Test
	void protocolReadsNoEnvironment() {
		check(noProtocolClass().accessTargetWhere(
				member(belongToAnyOf(System.class), "getenv", "getProperty", "getProperties", "in", "out", "err")));
	}

	@Test
	void protocolCreatesNoRandomGenerator() {
		check(noProtocolClass().accessTargetWhere(
				member(assignableTo(RandomGenerator.class), JavaConstructor.CONSTRUCTOR_NAME, "of", "getDefault")));
		check(noProtocolClass().dependOnClassesThat(belongToAnyOf(RandomGeneratorFactory.class, SecureRandom.class)));
		check(noProtocolClass().accessTargetWhere(member(belongToAnyOf(Math.class, StrictMath.class), "random")));
		check(noProtocolClass().accessTargetWhere(member(belongToAnyOf(UUID.class), "randomUUID")));
		check(noProtocolClass().accessTargetWhere(describe("shuffle with their own randomness",
				(access) -> access.getTarget().getFullName().equals("java.util.Collections.shuffle(java.util.List)"))));
	}

	@Test
	void nodesInOneProcessShareNoLateness() {
		check(noFields().that().haveRawType(belongToAnyOf(Lateness.class, Timing.class)).should().beStatic());
	}

	@Test
	void noClassUsesJavaSerialization() {
		check(noClasses().should()
			.dependOnClassesThat(assignableTo(ObjectInputStream.class).or(assignableTo(ObjectOutputStream.class))));
	}

	@Test
	void everyPackageIsNullMarked() {
		List<String> unmarked = new ArrayList<>();
		for (JavaClass type : HAND_WRITTEN) {
			if (!type.getPackage().isAnnotatedWith(NullMarked.class)) {
				unmarked.add(type.getName());
			}
		}
		assertThat(unmarked).as("in a package without a @NullMarked package-info.java").isEmpty();
	}

	private static String[] row(String... allowed) {
		return allowed;
	}

	private static ClassesShould noProtocolClass() {
		return noClasses().that().resideInAnyPackage(PROTOCOL).should();
	}

	private static DescribedPredicate<JavaAccess<?>> member(DescribedPredicate<JavaClass> owner, String... names) {
		Set<String> members = Set.of(names);
		return describe(String.join(", ", names) + " of types that " + owner.getDescription(),
				(access) -> owner.test(access.getTargetOwner()) && members.contains(access.getName()));
	}

	private static void check(ArchRule rule) {
		rule.check(ENGINE);
	}

}
