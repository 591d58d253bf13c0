package io.clusterboot;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each package of this module uses only the packages that it may use.
 */
class ArchitectureTests {

	/** The packages that each package may use, in addition to the common ones. */
	private static final Map<String, List<String>> USES = Map
		.ofEntries(
				Map.entry("internal.assembly",
						List.of("internal.history", "internal.load", "internal.messaging", "internal.offers",
								"internal.ownership", "internal.publishing", "internal.runtime", "internal.sharing",
								"internal.suspension", "internal.transport", "messaging")),
				Map.entry("internal.jobs",
						List.of("internal.jobs.schedule", "internal.jobs.v1", "internal.ownership",
								"internal.suspension", "messaging", "ownership")),
				Map.entry("internal.jobs.schedule", List.of()),
				Map.entry("internal.ownership",
						List.of("internal.election", "internal.history", "internal.ownership.v1", "internal.publishing",
								"internal.runtime", "internal.sharing", "messaging", "ownership")),
				Map.entry("internal.suspension", List.of("internal.ownership", "messaging")),
				Map.entry("ownership", List.of()),
				Map.entry("standalone",
						List.of("internal.assembly", "internal.joining", "internal.messaging", "internal.publishing",
								"internal.runtime", "internal.secret", "internal.sharing", "internal.topics",
								"internal.transport", "internal.transport.grpc", "messaging", "ownership", "topics")));

	private static final JavaClasses CLASSES = new ClassFileImporter().importPath("target/classes");

	private static Stream<String> packages() {
		return CLASSES.stream()
			.map((type) -> type.getPackageName().replace("io.clusterboot.", ""))
			.filter((name) -> !name.endsWith(".v1"))
			.distinct();
	}

	private static String inFull(String name) {
		return "io.clusterboot." + name;
	}

	@Test
	void packagesUseOnlyTheirAllowedPackages() {
		assertThat(packages()).isNotEmpty().allSatisfy((name) -> {
			List<String> used = USES.getOrDefault(name, List.of());
			String[] allowed = Stream.concat(
					Stream.of("io.clusterboot", "io.clusterboot.settings", "io.clusterboot.internal",
							"io.clusterboot.internal.time", "io.clusterboot.internal.logging",
							"io.clusterboot.internal.feature", "io.clusterboot.internal.health"),
					used.stream().map(ArchitectureTests::inFull))
				.toArray(String[]::new);
			noClasses().that()
				.resideInAPackage(inFull(name))
				.should()
				.dependOnClassesThat(resideInAPackage("io.clusterboot..").and(not(resideInAPackage(inFull(name))))
					.and(not(resideInAnyPackage(allowed))))
				.check(CLASSES);
		});
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(CLASSES.stream()
			.filter((type) -> !type.getPackageName().endsWith(".v1"))
			.filter((type) -> !type.getPackage().isAnnotatedWith(NullMarked.class))
			.map(JavaClass::getName)).isEmpty();
	}

}
