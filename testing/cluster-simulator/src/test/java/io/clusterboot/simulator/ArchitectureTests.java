package io.clusterboot.simulator;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks the dependencies between the packages of the simulator.
 */
class ArchitectureTests {

	private static final String ROOT = "io.clusterboot.simulator.";

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.importPackages("io.clusterboot.simulator");

	@Test
	void packagesDependOnlyOnLowerPackages() {
		layeredArchitecture().consideringOnlyDependenciesInLayers()
			.withOptionalLayers(true)
			.ensureAllClassesAreContainedInArchitecture()
			.layer("cluster")
			.definedBy(ROOT + "cluster..")
			.layer("invariant")
			.definedBy(ROOT + "invariant..")
			.layer("schedule")
			.definedBy(ROOT + "schedule..")
			.layer("run")
			.definedBy(ROOT + "run..")
			.layer("random")
			.definedBy(ROOT + "random..")
			.layer("scenario")
			.definedBy(ROOT + "scenario..")
			.layer("cli")
			.definedBy(ROOT + "cli..")
			.layer("ownership")
			.definedBy(ROOT + "ownership..")
			.whereLayer("ownership")
			.mayOnlyAccessLayers("cluster", "invariant")
			.whereLayer("cluster")
			.mayNotAccessAnyLayer()
			.whereLayer("schedule")
			.mayNotAccessAnyLayer()
			.whereLayer("invariant")
			.mayOnlyAccessLayers("cluster")
			.whereLayer("run")
			.mayOnlyAccessLayers("cluster", "invariant", "ownership", "schedule")
			.whereLayer("random")
			.mayOnlyAccessLayers("schedule", "cluster")
			.whereLayer("scenario")
			.mayOnlyAccessLayers("schedule", "random")
			.check(CLASSES);
	}

	@Test
	void packagesHaveNoCycles() {
		slices().matching(ROOT + "(*)..").should().beFreeOfCycles().check(CLASSES);
	}

	@Test
	void everyPackageIsNullMarked() {
		assertThat(CLASSES).allSatisfy(
				(type) -> assertThat(type.getPackage().isAnnotatedWith(NullMarked.class)).as(type.getPackageName())
					.isTrue());
	}

}
