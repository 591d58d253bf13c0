package io.clusterboot.spring;

import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
		slices().matching("io.clusterboot.(**)").should().beFreeOfCycles().check(SPRING_CLASSES);
	}

	/** The simulator can run a protocol only if it has no way to a real node. */
	@Test
	void protocolsKnowNeitherTheRuntimeNorTheTransport() {
		noClasses().that()
			.resideInAPackage("io.clusterboot.internal.*.protocol")
			.should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.clusterboot.internal.runtime", "io.clusterboot.internal.messaging",
					"io.clusterboot.internal.ownership..", "io.clusterboot.internal.transport..", "io.clusterboot..v1")
			.check(MainClasses.in("io.clusterboot"));
	}

	@Test
	void doesNotDependOnProtobufTypes() {
		noClasses().should()
			.dependOnClassesThat()
			.resideInAnyPackage("io.clusterboot.internal.v1..", "com.google.protobuf..")
			.check(SPRING_CLASSES);
	}

	/** A hash may be made of a serialized form, which is neither sent nor read. */
	@Test
	void doesNotUseJavaSerialization() {
		noClasses().should().dependOnClassesThat(assignableTo(ObjectInputStream.class)).check(SPRING_CLASSES);
		noClasses().that()
			.haveNameNotMatching(".*\\.QuickHash(\\$SerialForm)?")
			.should()
			.dependOnClassesThat(assignableTo(ObjectOutputStream.class))
			.check(SPRING_CLASSES);
	}

	/** What they open belongs to the application or to Ehcache. */
	@Test
	void onlyTheseClassesBypassAccessChecksWithoutSpringInternal() {
		assertThat(classesThatAccess(".*\\.(setAccessible|trySetAccessible|makeAccessible|accessibleConstructor"
				+ "|privateLookupIn|forDirectFieldAccess|DirectField\\w+\\.<init>)"))
			.isSubsetOf("SpringInternal", "CacheProviders", "EntityTransactions", "ExceptionClass", "HiddenValues",
					"HostedMethod", "Invocation", "JobProxies", "KeyCodec", "MessageReceiver", "ReactiveCall",
					"ScheduledMethod", "ValueWalker");
	}

	@Test
	void onlyTheseClassesObserveTransactions() {
		assertThat(classesThatAccess(".*\\.(registerSynchronization|setTransactionExecutionListeners)"))
			.isSubsetOf("TransactionObserver", "ReactiveTransactions");
	}

	@Test
	void onlyTheseClassesReadTheStack() {
		assertThat(classesThatAccess("java\\.lang\\.StackWalker\\.getInstance|.*\\.getStackTrace"))
			.isSubsetOf("ApplicationLaunch", "MixedGrpcFailureAnalyzer");
	}

	@Test
	void readsNoThreadDump() {
		assertThat(classesThatAccess(".*\\.(getAllStackTraces|dumpAllThreads|getThreadInfo)")).isEmpty();
	}

	@Test
	void installsNoHookOfItsOwnOnReactor() {
		assertThat(classesThatAccess(
				"reactor\\.core\\.(publisher\\.Hooks\\.on\\w+|scheduler\\.Schedulers\\.(on|add|set)\\w+)"))
			.isEmpty();
	}

	/** One runs only at build time, the other only for caches. */
	@Test
	void onlyTheseClassesUseLibrariesThatSpringRepackages() {
		assertThat(classesThatAccess("org\\.springframework\\.(asm|cglib|objenesis)\\..*"))
			.isSubsetOf("EntityAotProcessor", "CacheManagerPostProcessor");
	}

	/** Returns the names of the top-level classes that access a method or a field. */
	private static Stream<String> classesThatAccess(String member) {
		Pattern pattern = Pattern.compile(member);
		return SPRING_CLASSES.stream()
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> pattern.matcher(access.getTargetOwner().getName() + "." + access.getName()).matches())
			.map((access) -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
			.distinct();
	}

	@Test
	void everyPackageIsNullMarked() {
		List<String> unmarked = new ArrayList<>();
		for (JavaClass type : MainClasses.in("io.clusterboot")) {
			if (!type.getPackageName().matches(".*\\.v\\d+") && !type.getPackage().isAnnotatedWith(NullMarked.class)) {
				unmarked.add(type.getName());
			}
		}
		assertThat(unmarked).as("in a package without a @NullMarked package-info.java").isEmpty();
	}

}
