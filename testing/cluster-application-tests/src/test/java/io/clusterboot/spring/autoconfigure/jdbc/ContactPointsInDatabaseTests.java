package io.clusterboot.spring.autoconfigure.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import javax.sql.DataSource;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaseStore;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.runtime.InMemoryLeaseStore;
import io.clusterboot.internal.splits.SplitWatch;
import io.clusterboot.internal.spring.membership.ReadinessGate;
import io.clusterboot.internal.stores.jdbc.JdbcContactPoints;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ClusterSettingsCustomizer;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.kubernetes.ClusterKubernetesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeReference;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.IsolationLevelDataSourceRouter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@code clusterboot.contact-points.jdbc} on an H2 server.
 */
@ExtendWith(OutputCaptureExtension.class)
class ContactPointsInDatabaseTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final String JDBC = "clusterboot.contact-points.jdbc=true";

	private static Server server;

	private final String url = "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/mem:" + UUID.randomUUID();

	private final DataSource database = new DriverManagerDataSource(this.url + ";DB_CLOSE_DELAY=-1", "sa", "");

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ContactPointAutoConfiguration.class, JdbcLeaseStoreAutoConfiguration.class,
				ClusterKubernetesAutoConfiguration.class))
		.withPropertyValues(JDBC, "clusterboot.port=0", "clusterboot.formation-timeout=100ms");

	private final ApplicationContextRunner withoutNode = this.runner.withBean(FakeCluster.class);

	private final ApplicationContextRunner withDatabase = this.withoutNode.withBean(DataSource.class,
			() -> this.database);

	@BeforeAll
	static void startServer() throws SQLException {
		server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
	}

	@AfterAll
	static void stopServer() {
		server.stop();
	}

	@Test
	@Tag("slow")
	void nodesOnFreePortsFindEachOtherAndDeleteTheirRowsWhenTheyLeaveOrStop() {
		ApplicationContextRunner node = this.runner.withBean(DataSource.class, () -> this.database);
		node.run((first) -> {
			node.run((second) -> {
				await().atMost(TIMEOUT)
					.untilAsserted(
							() -> assertThat(first.getBean(Cluster.class).state().members()).extracting(Member::status)
								.containsExactly(MemberStatus.UP, MemberStatus.UP));
				assertThat(rows()).containsExactlyInAnyOrder(address(first), address(second));
				assertThat(second.getBean(Cluster.class).leave()).succeedsWithin(TIMEOUT);
				await().atMost(TIMEOUT).untilAsserted(() -> assertThat(rows()).containsExactly(address(first)));
			});
		});
		assertThat(rows()).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNewNodeIsNotReadyWhileARowOutsideIsRenewed() {
		this.withDatabase.run((context) -> assertThat(tables()).contains("CLUSTERBOOT_NODE"));
		this.runner.withBean(DataSource.class, () -> this.database)
			.withPropertyValues("clusterboot.name=shop", "clusterboot.formation-timeout=1m")
			.withInitializer((context) -> insertRowOutside())
			.run((context) -> {
				ReadinessGate availability = context.getBean(ReadinessGate.class);
				AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
				await().untilAsserted(
						() -> assertThat(availability.objection().orElse("")).contains("127.0.0.1:1 does not answer"));
				assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
				this.jdbc.update("DELETE FROM clusterboot_node WHERE node_id = 'outside'");
				await().until(() -> availability.getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC);
				availability.add(() -> Optional.of("too late"));
				assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.ACCEPTING_TRAFFIC);
			});
	}

	@Test
	@Tag("slow")
	void cachesAreClearedAfterANodeHasEndedOutsideBetweenTwoReads() {
		this.runner.withBean(DataSource.class, () -> this.database)
			.withConfiguration(AutoConfigurations.of(ClusterMessagingAutoConfiguration.class,
					ClusterTopicsAutoConfiguration.class, ClusterCacheAutoConfiguration.class))
			.withBean(CacheManager.class, ConcurrentMapCacheManager::new)
			.withUserConfiguration(Caching.class)
			.withPropertyValues("clusterboot.name=shop", "clusterboot.cache.names=prices",
					"clusterboot.cache.max-staleness=3s")
			.run((context) -> {
				await().atMost(TIMEOUT).until(context.getBean(Cluster.class)::isLeader);
				Cache cache = context.getBean(CacheManager.class).getCache("prices");
				assertThat(cache.get("tea", () -> "old")).isEqualTo("old");
				insertRowOutside();
				SplitWatch split = context.getBean(ClusterRuntime.class).splits();
				await().until(() -> split.outsiderAge().toSeconds() >= 2);
				this.jdbc.update("DELETE FROM clusterboot_node WHERE node_id = 'outside'");
				await().until(() -> split.losses() == 1);
				await().until(() -> cache.get("tea") == null);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNodeWhoseWitnessIsAnotherDatabaseDoesNotJoinItsSeedNode() {
		ApplicationContextRunner node = this.runner.withPropertyValues("clusterboot.contact-points.jdbc=false",
				"clusterboot.quorum.mode=witness");
		this.runner.withBean(DataSource.class, () -> this.database)
			.run((seed) -> node
				.withBean(DataSource.class,
						() -> new DriverManagerDataSource(this.url + "-other;DB_CLOSE_DELAY=-1", "sa", ""))
				.withPropertyValues("clusterboot.seed-nodes=127.0.0.1:1," + address(seed))
				.run((other) -> {
					await().untilAsserted(() -> assertThat(List.of(seed, other)).allSatisfy((side) -> assertThat(
							NodeServices.of(side.getBean(Cluster.class)).problems().current().toString())
						.contains("uses another database")));
					assertThat(other.getBean(Cluster.class).state().members()).isEmpty();
				}));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void warnsThatAnAvailabilityOfTheApplicationHoldsNoNodeBack(CapturedOutput output) {
		this.withDatabase.run((context) -> assertThat(output).doesNotContain("own ApplicationAvailability"));
		this.withDatabase.withBean(ApplicationAvailabilityBean.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).contains("own ApplicationAvailability");
		});
	}

	private void insertRowOutside() {
		this.jdbc.update("INSERT INTO clusterboot_node VALUES ('shop', 'outside', 1, '127.0.0.1:1', ?)",
				(System.currentTimeMillis() + 30_000) * 1000);
	}

	@Test
	@Tag("slow")
	void aNodeBehindAMappedPortRegistersItsAddressOnTheOutside() {
		this.runner.withBean(DataSource.class, () -> this.database)
			.withPropertyValues("clusterboot.host=127.0.0.2", "clusterboot.port=24000",
					"clusterboot.bind-host=127.0.0.1", "clusterboot.bind-port=0")
			.run((context) -> await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(rows()).containsExactly("127.0.0.2:24000")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			clusterboot.quorum.long-lease=20s                 | WITNESS
			clusterboot.quorum.mode=                          | WITNESS
			clusterboot.seed-nodes=127.0.0.1:1                | WITNESS
			clusterboot.seed-nodes=127.0.0.1:1,127.0.0.1:2    | WITNESS
			clusterboot.quorum.mode=none                      | NONE
			""")
	void switchesTheWitnessOnUnlessTheQuorumIsConfigured(String property, QuorumMode mode) {
		this.withDatabase.withPropertyValues("clusterboot.quorum.long-lease=20s", property).run((context) -> {
			assertThat(context.getBean(ClusterSettings.class).quorum().mode()).isEqualTo(mode);
			assertThat(context.getBean(ClusterSettings.class).quorum().longLease()).hasSeconds(20);
			assertThat(tables()).contains("CLUSTERBOOT_NODE").hasSize((mode == QuorumMode.WITNESS) ? 3 : 1);
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void seedNodesOfACustomizerAreTheVotersUnlessItSetsTheQuorum() {
		ApplicationContextRunner seeded = this.withDatabase.withBean("seeds", ClusterSettingsCustomizer.class,
				() -> (settings) -> settings
					.seedNodes(List.of(NodeAddress.parse("127.0.0.1:1"), NodeAddress.parse("ip6-localhost:2"))));
		seeded.run((context) -> assertThat(context.getBean(ClusterSettings.class).quorum().mode())
			.isEqualTo(QuorumMode.SEEDS));
		seeded
			.withBean("quorum", ClusterSettingsCustomizer.class,
					() -> (settings) -> settings.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build()))
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).quorum().mode())
				.isEqualTo(QuorumMode.WITNESS));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void doesNotOverruleTheModeSeeds() {
		this.withDatabase.withPropertyValues("clusterboot.quorum.mode=seeds")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("needs seed nodes or a witness"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anotherLeaseStoreRemainsTheWitness() {
		for (ApplicationContextRunner other : List.of(this.withDatabase.withBean(InMemoryLeaseStore.class),
				this.withDatabase.withPropertyValues("clusterboot.kubernetes.lease=true",
						"clusterboot.kubernetes.api-server=http://127.0.0.1:1",
						"clusterboot.kubernetes.namespace=a"))) {
			other.run((context) -> {
				assertThat(context).hasSingleBean(LeaseStore.class).doesNotHaveBean(JdbcLeaseStore.class);
				assertThat(context.getBean(ClusterSettings.class).quorum().mode()).isEqualTo(QuorumMode.WITNESS);
				assertThat(tables()).containsExactly("CLUSTERBOOT_NODE");
			});
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void prefersTheWitnessDataSource() {
		this.withoutNode.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:application"))
			.withUserConfiguration(JdbcLeaseStoreAutoConfigurationTests.WitnessDatabase.class)
			.withPropertyValues("witness.datasource.jdbc-url=" + this.url + ";DB_CLOSE_DELAY=-1",
					"witness.datasource.username=sa", "witness.datasource.password=")
			.run((context) -> assertThat(tables()).contains("CLUSTERBOOT_NODE"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failsWithoutOneSharedDatabase() {
		assertFails(this.withoutNode, "Spring Boot creates none in an application with R2DBC");
		assertFails(this.withDatabase.withBean("other", DataSource.class, () -> this.database),
				"other]. If there are several, mark one");
		assertFails(this.withDatabase.withClassLoader(new FilteredClassLoader(JdbcTemplate.class)),
				"needs spring-boot-starter-jdbc");
		assertFails(this.withoutNode.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:own")),
				"The database is embedded in this process");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void failsIfARoutingDataSourceHasNoDefaultTarget() {
		IsolationLevelDataSourceRouter routing = new IsolationLevelDataSourceRouter();
		routing.setTargetDataSources(Map.of("ISOLATION_SERIALIZABLE", this.database));
		assertFails(this.withoutNode.withBean(DataSource.class, () -> routing), "@WitnessDataSource");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void createsNoTableBeforeTheLifecycleStarts() {
		this.runner.withBean(DataSource.class, () -> this.database)
			.withBean("lifecycleProcessor", DefaultLifecycleProcessor.class, () -> new DefaultLifecycleProcessor() {

				@Override
				public void onRefresh() {
					assertThat(tables()).isEmpty();
					super.onRefresh();
				}

			})
			.run((context) -> {
				assertThat(context).hasNotFailed();
				assertThat(tables()).hasSize(3);
			});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void leavesTheTablesOfASchemaToAMigration() {
		this.jdbc.execute("CREATE SCHEMA shop");
		ApplicationContextRunner always = this.withDatabase.withPropertyValues("clusterboot.jdbc.schema=SHOP");
		ApplicationContextRunner never = always.withPropertyValues("clusterboot.jdbc.initialize-schema=never");
		assertFails(never, "clusterboot.jdbc.initialize-schema is never");
		always.run((context) -> assertThat(this.jdbc.queryForList("SELECT * FROM shop.clusterboot_node")).isEmpty());
		never.run((context) -> assertThat(context).hasNotFailed());
		assertThat(tables()).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void refusesASchemaThatIsNotAName() {
		this.withDatabase.withPropertyValues("clusterboot.jdbc.schema=\"shop\"")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("clusterboot.jdbc.schema: must be the name of one schema"));
	}

	private static void assertFails(ApplicationContextRunner runner, String reason) {
		runner.run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("InvalidSettingException: clusterboot.contact-points.jdbc: ")
			.hasStackTraceContaining(reason));
	}

	@Test
	@Tag("slow")
	void theFailureAnalysisShowsTheStatements(CapturedOutput output) {
		this.jdbc.execute("CREATE USER application PASSWORD 'application'");
		SpringApplicationBuilder application = application().properties("spring.datasource.username=application",
				"spring.datasource.password=application");
		assertThatRuntimeException().isThrownBy(
				() -> application.run("--clusterboot.contact-points.enabled=true", "--clusterboot.quorum.mode=witness"))
			.withCauseInstanceOf(InvalidSettingException.class);
		assertThat(output).contains("APPLICATION FAILED TO START", "Property: clusterboot.contact-points.jdbc",
				"Create it with: CREATE TABLE IF NOT EXISTS clusterboot_node (",
				"Create it with: CREATE TABLE IF NOT EXISTS clusterboot_lease (",
				"Create it with: CREATE TABLE IF NOT EXISTS clusterboot_lease_entry (", "in a migration");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aTestOfTheApplicationUsesNeitherTheTableNorTheWitness() {
		assertThat(tables()).isEmpty();
		try (ConfigurableApplicationContext context = application().properties("spring.datasource.username=sa").run()) {
			await().atMost(Patience.LIMIT).until(context.getBean(Cluster.class)::isLeader);
			assertThat(context.getBeansOfType(JdbcContactPoints.class)).isEmpty();
			assertThat(tables()).isEmpty();
		}
	}

	@Test
	void registersTheClassesThatAreFoundByName() {
		RuntimeHints hints = new RuntimeHints();
		new JdbcLeaseStoreAutoConfiguration.PoolRuntimeHints().registerHints(hints, getClass().getClassLoader());
		assertThat(hints.reflection().typeHints()).extracting((hint) -> hint.getType())
			.extracting(TypeReference::getSimpleName)
			.containsExactlyInAnyOrder("HikariDataSource", "HikariCredentialsProvider", "PSQLWarning");
	}

	private SpringApplicationBuilder application() {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(JDBC, "spring.datasource.url=" + this.url);
	}

	private static String address(ApplicationContext context) {
		return context.getBean(Cluster.class).self().address().toString();
	}

	private List<String> rows() {
		return this.jdbc.queryForList("SELECT node_address FROM clusterboot_node", String.class);
	}

	private List<String> tables() {
		return this.jdbc.queryForList("SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'",
				String.class);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Caching {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ SslAutoConfiguration.class, DataSourceAutoConfiguration.class,
			ClusterAutoConfiguration.class, ContactPointAutoConfiguration.class,
			JdbcLeaseStoreAutoConfiguration.class })
	static class Application {

	}

}
