package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;
import io.clusterboot.spring.autoconfigure.messaging.ClusterRouterProperties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link LegacyPrefixApplicationListener}, with an application that binds the
 * properties and starts no node.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class LegacyPrefixApplicationListenerTests {

	private static final String SEEDS = "--cluster.seed-nodes=a:1,b:2";

	private static final List<NodeAddress> ADDRESSES = List.of(new NodeAddress("a", 1), new NodeAddress("b", 2));

	private static final String DEPRECATED = "The prefix 'cluster' is deprecated";

	private static final String IGNORED = "Properties with the prefix 'cluster' are ignored: ";

	@TempDir
	private Path directory;

	private final SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
		.web(WebApplicationType.NONE)
		.bannerMode(Banner.Mode.OFF)
		.registerShutdownHook(false)
		.logStartupInfo(false);

	@AfterEach
	void close() {
		ConfigurableApplicationContext context = this.application.context();
		if (context != null) {
			context.close();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "--cluster.seed-nodes=a:1,b:2", "--cluster.seedNodes=a:1,b:2",
			"--cluster.seed_nodes=a:1,b:2", "--cluster.seed-nodes[0]=a:1 --cluster.seed-nodes[1]=b:2",
			"--cluster.seed-nodes=${first},${second:b:2} --first=a:1", "CLUSTER_SEEDNODES=a:1,b:2",
			"CLUSTER_SEED_NODES=a:1,b:2", "CLUSTER_SEEDNODES_0=a:1 CLUSTER_SEEDNODES_1=b:2",
			"CLUSTER_SEED_NODES_0_=a:1 CLUSTER_SEED_NODES_1_=b:2",
			"SPRING_APPLICATION_JSON={\"cluster\":{\"seed-nodes\":[\"a:1\",\"b:2\"]}}",
			"--cluster.seed-nodes[0].host=a --cluster.seed-nodes[0].port=1 --cluster.seed-nodes[1]=b:2",
			"--cluster.seed-nodes=a:1,b:2 CLUSTER_SEEDNODES_0=c:3 CLUSTER_SEEDNODES_1=d:4 CLUSTER_SEEDNODES_2=e:5" })
	void seedNodesApplyInEachForm(String settings, CapturedOutput output) {
		assertThat(properties(settings.split(" ")).seedNodes()).isEqualTo(ADDRESSES);
		assertThat(output.getAll()).containsOnlyOnce(DEPRECATED).doesNotContain(IGNORED, "no counterpart");
	}

	@Test
	void filesProfilesImportsAndVariablesKeepTheirPrecedence() throws IOException {
		write("application.yml", "cluster: { name: base, app-version: base, roles: [ a, b ], metadata.myZone: eu }");
		write("application-live.yml", "spring.config.import: seeds.yml\ncluster: { name: live, app-version: live }");
		write("seeds.yml", "cluster: { seed-nodes: [ 'a:1' ], roles: [ c ], metadata: { '[a/b]': c } }");
		ClusterProperties properties = properties("--spring.profiles.active=live", "CLUSTER_APP_VERSION=variable");
		assertThat(properties.name()).isEqualTo("live");
		assertThat(properties.appVersion()).isEqualTo("variable");
		assertThat(properties.roles()).containsExactly("c");
		assertThat(properties.metadata()).isEqualTo(Map.of("myZone", "eu", "a/b", "c"));
	}

	@Test
	void testStillFormsAClusterOfItsOwn() throws IOException {
		write("application.yml", "cluster: { name: shop, host: 10.0.0.5, seed-nodes: [ '10.0.0.5:7946' ] }");
		ClusterProperties properties = properties("--cluster.port=7950");
		assertThat(properties.name()).isEqualTo("shop");
		assertThat(properties.host()).isEqualTo("127.0.0.1");
		assertThat(properties.seedNodes()).isEmpty();
		assertThat(properties.port()).isEqualTo(7950);
	}

	@Test
	void variablesOfAPlatformAloneHaveNoEffect(CapturedOutput output) {
		assertThat(properties("CLUSTER_NAME=eu-west-1", "CLUSTER_PORT=tcp://10.96.0.10:80", "CLUSTER_SERVICE_PORT=80")
			.name()).isNull();
		assertThat(output).doesNotContain(DEPRECATED, IGNORED);
	}

	@Test
	void propertiesWithoutSeedNodesAreNamed(CapturedOutput output) {
		assertThat(properties("--cluster.security.insecure=true").security().insecure()).isFalse();
		assertThat(output).contains(IGNORED + "cluster.security.insecure.");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--clusterboot.app-version=2", "CLUSTERBOOT_APPVERSION=2" })
	void presentPrefixTurnsTheOldOneOffWithAWarning(String setting, CapturedOutput output) {
		ClusterProperties properties = properties(SEEDS, "CLUSTER_SSL_BUNDLE=secret", setting);
		assertThat(properties.seedNodes()).isEmpty();
		assertThat(properties.ssl().bundle()).isNull();
		assertThat(output).contains(IGNORED + "cluster.seed-nodes, CLUSTER_SSL_BUNDLE.")
			.doesNotContain(DEPRECATED, "secret");
	}

	@Test
	void variableInAPlaceholderOfItsCounterpartIsNotNamed(CapturedOutput output) {
		assertThat(
				properties("CLUSTER_SEED_NODES=a:1,b:2", "--clusterboot.seed-nodes=${CLUSTER_SEED_NODES}").seedNodes())
			.isEqualTo(ADDRESSES);
		assertThat(output).doesNotContain(DEPRECATED, IGNORED);
	}

	@ParameterizedTest
	@ValueSource(strings = { "--other=1", SEEDS })
	void sourceThatIsAddedLateFailsTheStart(String setting) throws IOException {
		write("late.properties", "cluster.ssl.bundle=cluster\ncluster.seed-nodes=a:1");
		this.application.sources(WithPropertySource.class);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> run(setting, "--late=" + this.directory.resolve("late.properties").toUri()))
			.withMessageContaining("@PropertySource");
	}

	@Test
	void presentPropertyInALateSourceIsNotOutranked() throws IOException {
		write("late.properties", "clusterboot.seed-nodes=c:3");
		this.application.sources(WithPropertySource.class);
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> run(SEEDS, "--late=" + this.directory.resolve("late.properties").toUri()))
			.withMessageContainingAll("clusterboot.seed-nodes", "clusterboot.enabled=true");
	}

	@Test
	void anyPresentPropertyKeepsTheOldPrefixForOtherSoftware() throws IOException {
		write("late.properties", "clusterboot.name=shop");
		this.application.sources(WithPropertySource.class);
		String late = "--late=" + this.directory.resolve("late.properties").toUri();
		ClusterProperties properties = properties(SEEDS, "--cluster.name=db", "--clusterboot.enabled=true", late);
		assertThat(properties.name()).isEqualTo("shop");
	}

	@Test
	void clusterCanBeDisabled() {
		assertThat(run(SEEDS, "CLUSTER_ENABLED=false").containsBean("clusterPropertiesCheck")).isFalse();
	}

	@Test
	void durationWithoutAUnitIsInMilliseconds() {
		ClusterProperties properties = properties(SEEDS, "CLUSTER_FAILURE_DETECTOR_ACCEPTABLEPAUSE=${pause:4500}");
		assertThat(properties.failureDetector().acceptablePause()).isEqualTo(Duration.ofMillis(4500));
	}

	@ParameterizedTest
	@CsvSource({ "--cluster.routers.myRouter.allow-local=true, ANY",
			"--cluster.routers.myRouter.allow-local=off --cluster.routers.myRouter.local-only=false, REMOTE",
			"--cluster.routers.myRouter.allow-local=true --cluster.routers.myRouter.localOnly=true, LOCAL" })
	void switchesOfARouterBecomeItsLocality(String settings, String locality) throws IOException {
		write("application.yml", "cluster.routers.myRouter: { strategy: SCATTER_GATHER, allow-local: false }");
		Map<String, ClusterRouterProperties.Router> routers = run((SEEDS + " " + settings).split(" "))
			.getBean(ClusterRouterProperties.class)
			.routers();
		assertThat(routers).containsOnlyKeys("myRouter").allSatisfy((name, router) -> {
			assertThat(router.locality()).hasToString(locality);
			assertThat(router.strategy()).isEqualTo(RoutingStrategy.BROADCAST);
		});
	}

	@Test
	void contradictingSwitchesOfARouterFailTheStart(CapturedOutput output) {
		assertThatException().isThrownBy(
				() -> run(SEEDS, "--cluster.routers.a.allow-local=false", "--cluster.routers.a.local-only=true"));
		assertThat(output).containsPattern("Origin: cluster.routers.a.(allow-local|local-only) ");
	}

	@Test
	void analysisOfAFailureNamesWhatTheUserHasWritten(CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(SEEDS, "CLUSTER_PORT=many"));
		assertThat(output).contains("Origin: CLUSTER_PORT (deprecated prefix), ");
	}

	@Test
	void propertyThatNeverExistedIsNamed(CapturedOutput output) {
		assertThat(properties(SEEDS, "--cluster.security.allow-commands=true").security().allowCommands()).isFalse();
		assertThat(output).contains("no counterpart and no effect: cluster.security.allow-commands");
	}

	@ParameterizedTest
	@CsvFileSource(resources = "properties-8a6c460.csv", delimiter = '|')
	void eachPropertyOfTheOldBuildIsTranslatedOrNamed(String old, String counterpart) {
		String[] property = old.split("=", 2);
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources().addFirst(variables(Map.of(variable(property[0]), property[1])));
		for (SourcedProperty form : List.of(SourcedProperty.findAll("cluster", environment).get(0),
				new SourcedProperty("file", property[0], property[1], null))) {
			LegacyProperties legacy = LegacyProperties.of(List.of(form), environment);
			assertThat(Stream.concat(legacy.translations().stream().map((each) -> each.name() + "=" + each.value()),
					legacy.withoutCounterpart().stream().map((each) -> "-")))
				.containsExactly(counterpart.equals("same") ? old : counterpart);
		}
	}

	@Test
	void eachCounterpartExistsAndAcceptsItsValue(CapturedOutput output) throws IOException {
		List<String[]> rows = Files
			.readAllLines(Path.of("src/test/resources/io/clusterboot/spring/autoconfigure/properties-8a6c460.csv"))
			.stream()
			.filter((line) -> !line.startsWith("#") && !line.contains("downing.strategy"))
			.map((line) -> line.split(" \\| "))
			.toList();
		ConfigurableApplicationContext context = run(
				rows.stream().map((row) -> "--cluster." + row[0]).toArray(String[]::new));
		assertThat(context.getBean(ClusterProperties.class).minMembersByRole()).isEqualTo(Map.of("web", 2));
		assertThat(context.getBean(ClusterMessagingProperties.class).service().concurrency()).isEqualTo(4);
		String[] warning = output.getAll().split("These have no counterpart", -1);
		assertThat(rows).isNotEmpty()
			.allSatisfy((row) -> assertThat(warning[row[1].equals("-") ? 1 : 0])
				.contains("cluster." + row[0].split("=", 2)[0]));
	}

	private static String variable(String name) {
		return "CLUSTER_" + name.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
	}

	private ClusterProperties properties(String... settings) {
		return run(settings).getBean(ClusterProperties.class);
	}

	/** Settings that begin with two dashes are arguments, the others variables. */
	private ConfigurableApplicationContext run(String... settings) {
		Map<String, Object> variables = new HashMap<>();
		Stream.of(settings)
			.filter((setting) -> !setting.startsWith("--"))
			.map((setting) -> setting.split("=", 2))
			.forEach((variable) -> variables.put(variable[0], variable[1]));
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables(variables));
		return this.application.environment(environment)
			.properties("spring.config.location=optional:" + this.directory.toUri())
			.run(Stream.of(settings).filter((setting) -> setting.startsWith("--")).toArray(String[]::new));
	}

	private static SystemEnvironmentPropertySource variables(Map<String, Object> variables) {
		return new SystemEnvironmentPropertySource(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
				variables);
	}

	private void write(String name, String content) throws IOException {
		Files.writeString(this.directory.resolve(name), content);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(ClusterDiagnosticsAutoConfiguration.class)
	@EnableConfigurationProperties({ ClusterProperties.class, ClusterMessagingProperties.class,
			ClusterRouterProperties.class })
	static class Application {

		@Bean
		@ConfigurationPropertiesBinding
		static PropertyConverter propertyConverter(Environment environment) {
			return new PropertyConverter(environment);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@PropertySource("${late}")
	static class WithPropertySource {

	}

}
