package io.clusterboot;

import java.sql.Timestamp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.clusterboot.internal.spring.membership.ClusterEventListenerFactory;
import io.clusterboot.spring.MainClasses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.event.EventListener;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.GenericConverter;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each module does its one job, as in the table of modules in
 * {@code docs/internals/architecture.md}. Maven enforces which module may use which.
 */
@Tag("slow")
class ModuleTests {

	private static final JavaClasses CLASSES = MainClasses.in("io.clusterboot");

	private static final Pattern LOCATION = Pattern.compile(".*/(cluster-[a-z-]+)/(target/|[0-9]).*");

	private static final Map<String, String> ARTIFACTS = new HashMap<>();

	private static final String CORE = "cluster-core";

	private static final String STORES = "cluster-stores";

	private static final String AUTOCONFIGURE = "io.clusterboot.spring.autoconfigure";

	private static final String ENDPOINT = "io.clusterboot.internal.spring.endpoint";

	/** Interfaces through which Spring asks for conditions, properties and beans. */
	private static final List<Class<?>> WIRING = List.of(AutoConfigurationImportFilter.class, BindHandler.class,
			Condition.class, Converter.class, GenericConverter.class, EnvironmentPostProcessor.class,
			FailureAnalyzer.class, ImportBeanDefinitionRegistrar.class, Throwable.class);

	/** Classes of the auto-configuration that are of no such kind, with their reason. */
	private static final Map<String, String> FURTHER_WIRING = Map.ofEntries(
			Map.entry("ClusterPreinitializingApplicationListener", "loads the classes of the beans"),
			Map.entry("ClusterTargetConfigurer", "configures Spring Boot's gRPC clients"),
			Map.entry("ConfiguredSecrets", "checks properties"),
			Map.entry("JdbcLeaseStore", "is released in this package, and only delegates"),
			Map.entry("SourcedProperty", "is a property"), Map.entry("LoopbackAddressCheck", "checks properties"),
			Map.entry("ResolvedSettings", "is the result of the properties"),
			Map.entry("VoteExpiry", "is the type of a property"), Map.entry("WitnessCheck", "checks properties"),
			Map.entry("StartCheck", "checks properties"), Map.entry("RunTimeBeans", "registers beans"),
			Map.entry("SecretSetup", "binds the properties of a secret before the beans exist"),
			Map.entry("ContactPointTableCheck", "checks properties"));

	@Test
	void noFeatureWaitsBehindTheListenersOfTheApplication() {
		assertThat(CLASSES.stream()
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> access.getName().equals("subscribe")
					&& access.getTargetOwner().isAssignableTo(Cluster.class))
			.map((access) -> access.getOriginOwner().getSimpleName())).as("use NodeServices.observe")
			.isSubsetOf("NodeServices", "ClusterEventPublisher");
		assertThat(CLASSES.stream()
			.flatMap((type) -> type.getMethods().stream())
			.filter((method) -> method.isMetaAnnotatedWith(EventListener.class))
			.filter((method) -> new ClusterEventListenerFactory().supportsMethod(method.reflect())))
			.as("implement MembershipObserver")
			.isEmpty();
	}

	@Test
	void noFeatureHasATimerOfItsOwn() {
		assertThat(CLASSES
			.that(not(in(CORE)).and(resideInAPackage("io.clusterboot.internal.."))
				.and(not(resideInAPackage("..membership.."))))
			.stream()
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> (access.getTargetOwner().getSimpleName() + "." + access.getName()).matches(
					"CompletableFuture.delayedExecutor|Executors.*Scheduled.*|(Scheduled.*Executor|VitalTimer).<init>"))
			.map((access) -> access.getOriginOwner().getSimpleName()))
			.as("its check must also run after the member has closed")
			.isSubsetOf("CallbackThreads");
	}

	@Test
	void noPackageIsSplitOverTwoModules() {
		assertThat(CLASSES.stream()
			.collect(Collectors.groupingBy(JavaClass::getPackageName,
					Collectors.mapping(ModuleTests::artifactOf, Collectors.toSet()))))
			.allSatisfy((name, artifacts) -> assertThat(artifacts).as(name).hasSize(1));
	}

	@Test
	void springStoresAndAutoConfigurationKeepToTheirPackages() {
		classes().that(in("cluster-spring"))
			.should()
			.resideInAnyPackage("io.clusterboot.spring..", "io.clusterboot.internal.spring..")
			.andShould()
			.resideOutsideOfPackage(AUTOCONFIGURE + "..")
			.check(CLASSES);
		classes().that(in(STORES))
			.should()
			.resideInAnyPackage("io.clusterboot.stores..", "io.clusterboot.internal.stores..")
			.check(CLASSES);
		classes().that(in("cluster-spring-boot-autoconfigure"))
			.should()
			.resideInAnyPackage(AUTOCONFIGURE + "..", ENDPOINT)
			.check(CLASSES);
	}

	@Test
	void theEngineKnowsNoSpring() {
		noClasses().that()
			.resideOutsideOfPackages("io.clusterboot.spring..", "io.clusterboot.internal.spring..",
					"io.clusterboot.internal.stores..")
			.should()
			.dependOnClassesThat(resideInAPackage("org.springframework.."))
			.check(CLASSES);
	}

	@Test
	void onlyTheAutoConfigurationHasConditionsPropertiesFailureAnalysesAndActuator() {
		noClasses().that()
			.resideOutsideOfPackages(AUTOCONFIGURE + "..", ENDPOINT)
			.should()
			.dependOnClassesThat(resideInAnyPackage("org.springframework.boot..autoconfigure..",
					"org.springframework.boot.context.properties..", "org.springframework.boot.diagnostics..",
					"org.springframework.boot.actuate..", "org.springframework.boot.health..")
				.or(belongToAnyOf(Configuration.class)))
			.check(CLASSES);
	}

	@Test
	void onlyTheStoresTalkToDatabasesKubernetesAndNameServers() {
		noClasses().that(not(in(STORES)))
			.should()
			.accessClassesThat(resideInAnyPackage("java.sql..", "javax.sql..", "org.springframework.jdbc..",
					"java.net.http..", "javax.naming.directory..")
				// a value of payloads
				.and(not(belongToAnyOf(Timestamp.class))))
			.check(CLASSES);
	}

	@Test
	void theAutoConfigurationWiresAndDoesNotImplement() {
		assertThat(CLASSES.that(resideInAPackage(AUTOCONFIGURE + "..").and(in("cluster-spring-boot-autoconfigure"))))
			.filteredOn((type) -> type.isTopLevelClass() && !isWiring(type) && !isOperation(type))
			.map(JavaClass::getSimpleName)
			.as("An implementation belongs in cluster-spring or cluster-stores")
			.isSubsetOf(FURTHER_WIRING.keySet());
	}

	private static boolean isWiring(JavaClass type) {
		return type.isAnnotatedWith(Qualifier.class)
				|| (type.isInterface() && type.getSimpleName().matches(".*Customizer|package-info"))
				|| type.isMetaAnnotatedWith(Configuration.class) || type.isAnnotatedWith(ConfigurationProperties.class)
				|| WIRING.stream().anyMatch(type::isAssignableTo);
	}

	private static boolean isOperation(JavaClass type) {
		return Stream.of("actuate", "dashboard", "diagnostics", "health", "metrics")
			.anyMatch((name) -> type.getPackageName().equals(AUTOCONFIGURE + "." + name));
	}

	private static DescribedPredicate<JavaClass> in(String module) {
		return describe("are in " + module, (type) -> type.getPackageName().startsWith("io.clusterboot")
				&& artifactOf(type.getBaseComponentType()).equals(module));
	}

	private static String artifactOf(JavaClass type) {
		return ARTIFACTS.computeIfAbsent(type.getName(),
				(name) -> LOCATION.matcher(type.getSource().orElseThrow().getUri().toString()).replaceFirst("$1"));
	}

}
