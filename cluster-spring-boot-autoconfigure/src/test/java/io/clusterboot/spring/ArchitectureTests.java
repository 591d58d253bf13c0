package io.clusterboot.spring;

import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Architecture rules for the modules that use Spring.
 */
@Tag("slow")
class ArchitectureTests {

	private static final JavaClasses SPRING_CLASSES = MainClasses.in("io.clusterboot.spring",
			"io.clusterboot.internal.spring", "io.clusterboot.internal.stores");

	@Test
	void packagesHaveNoCycles() {
		slices().matching("io.clusterboot.(**)").should().beFreeOfCycles().allowEmptyShould(true).check(SPRING_CLASSES);
	}

	@Test
	void doesNotDependOnProtobufTypes() {
		noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.clusterboot.internal.v1..", "com.google.protobuf..")
			.check(SPRING_CLASSES);
	}

	@Test
	void doesNotUseJavaSerialization() {
		noClasses().should()
			.dependOnClassesThat(assignableTo(ObjectInputStream.class).or(assignableTo(ObjectOutputStream.class)))
			.check(SPRING_CLASSES);
	}

	@Test
	void typesHaveDescriptiveNames() {
		noClasses().should().haveNameMatching(".*(Manager|Helper|Utils?|Impl|Base)").check(SPRING_CLASSES);
	}

	@Test
	void everyPackageIsNullMarked() {
		List<String> unmarked = new ArrayList<>();
		for (JavaClass type : SPRING_CLASSES) {
			if (!type.getPackage().isAnnotatedWith(NullMarked.class)) {
				unmarked.add(type.getName());
			}
		}
		assertThat(unmarked).as("in a package without a @NullMarked package-info.java").isEmpty();
	}

}
