package io.clusterboot.spring;

import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

/**
 * Finds the classes of this project on the class path, without those of tests.
 */
public final class MainClasses {

	private static final JavaClasses ALL = new ClassFileImporter()
		.withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
		.withImportOption((location) -> !location.contains("-tests.jar"))
		.importPackages("io.clusterboot");

	private MainClasses() {
	}

	/** Returns the classes in packages and their subpackages. */
	public static JavaClasses in(String... packages) {
		return ALL.that(resideInAnyPackage(Stream.of(packages).map((name) -> name + "..").toArray(String[]::new)));
	}

}
