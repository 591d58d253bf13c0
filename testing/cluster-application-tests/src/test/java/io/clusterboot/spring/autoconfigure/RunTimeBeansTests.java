package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;

import javax.sql.DataSource;

import io.clusterboot.LeaseStore;
import io.clusterboot.internal.stores.kubernetes.KubernetesLeaseStore;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.discovery.ClusterDiscoveryAutoConfiguration;
import io.clusterboot.spring.autoconfigure.integration.ClusterIntegrationAutoConfiguration;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStore;
import io.clusterboot.spring.autoconfigure.jdbc.JdbcLeaseStoreAutoConfiguration;
import io.clusterboot.spring.autoconfigure.kubernetes.ClusterKubernetesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.AotDetector;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for properties that change after ahead-of-time processing.
 */
@ExtendWith(OutputCaptureExtension.class)
class RunTimeBeansTests {

	private final Socket refusing = new Socket();

	/** Returns what a platform sets. Its servers are at a socket that does not listen. */
	static String[] platform(Socket refusing) throws IOException {
		refusing.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
		int port = refusing.getLocalPort();
		return new String[] { "clusterboot.port=0", "clusterboot.quorum.mode=witness",
				"clusterboot.contact-points.dns-name=127.0.0.1", "clusterboot.contact-points.port=" + port,
				"clusterboot.contact-points.label-selector=app=shop", "clusterboot.kubernetes.lease=true",
				"clusterboot.kubernetes.api-server=http://127.0.0.1:" + port, "clusterboot.kubernetes.namespace=a" };
	}

	@AfterEach
	void reset() throws IOException {
		SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
		this.refusing.close();
	}

	@Test
	void addsTheSourcesAndTheLease() throws IOException {
		atRunTime(platform(this.refusing)).withBean(FakeCluster.class).run((context) -> {
			assertThat(context.getBean(ClusterSettings.class).contactPoints()).hasSize(2);
			assertThat(context).hasBean("clusterWitnessCheck")
				.getBean(LeaseStore.class)
				.isInstanceOf(KubernetesLeaseStore.class);
		});
	}

	@Test
	void dropsTheSourcesThatOnlyTheBuildHasSeenAndKeepsItsLease(CapturedOutput output) throws IOException {
		atRunTime("clusterboot.kubernetes.lease=false", "clusterboot.kubernetes.api-server=http://127.0.0.1:1",
				"clusterboot.kubernetes.namespace=a")
			.withPropertyValues(platform(this.refusing))
			.withBean(FakeCluster.class)
			.run((context) -> {
				assertThat(context.getBean(ClusterSettings.class).contactPoints()).isEmpty();
				assertThat(output).containsOnlyOnce("has fixed: ").contains("clusterboot.kubernetes.lease=false");
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "messaging", "discovery", "integration" })
	void warnsOfAFeatureThatIsTurnedOffTooLate(String feature, CapturedOutput output) {
		String property = "clusterboot." + feature + ".enabled=false";
		atRunTime("clusterboot.port=0", property).withPropertyValues("clusterboot.port=0")
			.withConfiguration(AutoConfigurations.of(ClusterMessagingAutoConfiguration.class,
					ClusterOwnershipAutoConfiguration.class, ClusterDiscoveryAutoConfiguration.class,
					ClusterIntegrationAutoConfiguration.class))
			.run((context) -> assertThat(output).containsOnlyOnce("has fixed: ").contains(property));
	}

	@Test
	void doesNotReplaceTheDatabaseAsTheWitness(CapturedOutput output) throws IOException {
		atRunTime(platform(this.refusing)).withBean(DataSource.class, DriverManagerDataSource::new)
			.withBean(FakeCluster.class)
			.run((context) -> {
				assertThat(context).getBean(LeaseStore.class).isInstanceOf(JdbcLeaseStore.class);
				assertThat(output).contains("The database stays the witness");
			});
	}

	@Test
	@Tag("long")
	void worksWithGeneratedDefinitions(@TempDir Path directory) throws Exception {
		assertThat(AheadOfTime.run(PlatformAotApplication.class, directory)).contains("Starting AOT-processed",
				"2 sources and a KubernetesLeaseStore");
	}

	/** Replaces the properties after the conditions have been evaluated. */
	private static ApplicationContextRunner atRunTime(String... properties) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
					ContactPointAutoConfiguration.class, ClusterKubernetesAutoConfiguration.class,
					JdbcLeaseStoreAutoConfiguration.class))
			.withSystemProperties(AbstractAotProcessor.AOT_PROCESSING + "=true")
			.withInitializer((context) -> context.addBeanFactoryPostProcessor((beans) -> {
				System.clearProperty(AbstractAotProcessor.AOT_PROCESSING);
				context.getEnvironment().getPropertySources().remove("test");
				TestPropertyValues.of(properties).applyTo(context);
				SpringProperties.setFlag(AotDetector.AOT_ENABLED);
			}));
	}

}
