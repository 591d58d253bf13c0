package io.clusterboot;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each package of this module uses only the packages that it may use.
 */
@Tag("slow")
class ArchitectureTests {

	/** The packages that each package may use, in addition to the common ones. */
	private static final Map<String, List<String>> USES = Map
		.of("ownership", List.of(), "internal.ownership",
				List.of("internal.election", "internal.messaging", "internal.ownership.v1", "internal.runtime",
						"messaging", "ownership"),
				"entities", List.of(), "internal.entities.protocol", List.of("internal.findings", "messaging"),
				"internal.entities",
				List.of("entities", "internal.entities.protocol", "internal.entities.v1", "internal.findings",
						"internal.messaging", "internal.ownership", "internal.runtime", "messaging"),
				"internal.assembly",
				List.of("internal.entities", "internal.findings", "internal.history", "internal.load",
						"internal.ownership", "internal.runtime", "messaging"),
				"standalone",
				List.of("internal.assembly", "internal.findings", "internal.transport.grpc", "internal.runtime",
						"internal.messaging", "internal.ownership", "internal.secret", "internal.topics",
						"internal.transport", "messaging", "ownership", "topics"));

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages(USES.keySet().stream().map(ArchitectureTests::inFull).toList());

	private static String inFull(String name) {
		return "io.clusterboot." + name;
	}

	@Test
	void packagesUseOnlyTheirAllowedPackages() {
		USES.forEach((name, used) -> {
			String[] allowed = Stream
				.concat(Stream.of("io.clusterboot", "io.clusterboot.settings", "io.clusterboot.internal",
						"io.clusterboot.internal.logging"), used.stream().map(ArchitectureTests::inFull))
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
