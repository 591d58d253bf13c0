package io.clusterboot.spring.autoconfigure.diagnostics;

import java.net.BindException;
import java.util.function.Consumer;

import io.clusterboot.BindFailedException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the failure analyzers with a {@link SpringApplication} that fails to start.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class FailureAnalysisTests {

	@Test
	void invalidSeedNodeIsReportedWithPropertyAndOrigin(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.seed-nodes[0]=10.0.0.5:7946",
				"--clusterboot.seed-nodes[1]=http://10.0.0.6");
		assertThat(output).contains("APPLICATION FAILED TO START")
			.contains("Property: clusterboot.seed-nodes[1]")
			.contains("Value: \"http://10.0.0.6\"")
			.contains("Origin: \"clusterboot.seed-nodes[1]\" from property source \"commandLineArgs\"")
			.contains("Reason: 'http://10.0.0.6' is not a valid address: it is a URL")
			.contains("Write the address as host:port");
	}

	@Test
	void invalidSeedNodeInCommaSeparatedTextIsReportedWithItsIndex(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.seed-nodes=10.0.0.5:7946, fd00::6:7946");
		assertThat(output).contains("Property: clusterboot.seed-nodes[1]")
			.contains("Value: \"fd00::6:7946\"")
			.contains("an IPv6 address must stand in brackets");
	}

	@Test
	void wildcardSeedNodeIsReported(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.seed-nodes=0.0.0.0:7946");
		assertThat(output).contains("Property: clusterboot.seed-nodes")
			.contains("Value: \"0.0.0.0:7946\"")
			.contains("is a wildcard that other members cannot dial")
			.contains("Set clusterboot.seed-nodes to addresses (host:port)");
	}

	@Test
	void wildcardHostIsReportedWithTheBindHost(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.host=0.0.0.0", "--clusterboot.security.insecure=true");
		assertThat(output).contains("Property: clusterboot.host")
			.contains("Value: \"0.0.0.0\"")
			.contains("Origin: \"clusterboot.host\" from property source \"commandLineArgs\"")
			.contains("Reason: '0.0.0.0' is a wildcard")
			.contains("To listen on all interfaces, use clusterboot.bind-host instead.");
	}

	@Test
	void unknownSslBundleIsReportedWithExistingOnes(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.ssl.bundle=cluster",
				"--spring.ssl.bundle.pem.web.truststore.certificate=classpath:web.crt");
		assertThat(output).contains("Property: clusterboot.ssl.bundle")
			.contains("Value: \"cluster\"")
			.contains("Reason: there is no SSL bundle named 'cluster', only [web]")
			.contains("spring.ssl.bundle.pem");
	}

	@Test
	void sslWithoutABundleIsReported(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.ssl.enabled=true");
		assertThat(output).contains("Property: clusterboot.ssl.bundle")
			.contains("Reason: must be set when clusterboot.ssl.enabled is true");
	}

	@Test
	void insecureAddressIsReportedWithAllOptions(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.host=10.0.0.5");
		assertThat(output).contains("clusterboot.host is '10.0.0.5', which other machines can reach")
			.contains("set clusterboot.ssl.bundle to its name")
			.contains("clusterboot.security.insecure=true")
			.contains("set clusterboot.host to 127.0.0.1");
	}

	@Test
	void valueOutOfRangeIsReportedWithTheAllowedRange(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.failure-detector.threshold=99");
		assertThat(output).contains("Property: clusterboot.failure-detector.threshold")
			.contains("Value: \"99\"")
			.contains("Reason: 99.0 is out of range, it must be between 1.0 and 16.0");
	}

	@Test
	void misspeltPropertyIsReportedWithASuggestion(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.seed-node=10.0.0.5:7946");
		assertThat(output).contains("Property: clusterboot.seed-node")
			.contains("Origin: \"clusterboot.seed-node\"")
			.contains("Reason: does not exist. Did you mean clusterboot.seed-nodes?");
	}

	@Test
	void unknownQuorumModeIsReportedWithExistingOnes(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.quorum.mode=majority");
		assertThat(output).contains("Property: clusterboot.quorum.mode").contains("SEEDS").contains("WITNESS");
	}

	@Test
	void invalidVoteExpiryIsReported(CapturedOutput output) {
		failToStart(Application.class, "--clusterboot.quorum.expire-after=soon");
		assertThat(output).contains("Property: clusterboot.quorum.expire-after")
			.contains("'soon' is neither a duration, such as '10m', nor 'never'");
	}

	@Test
	void missingLeaseStoreIsReported(CapturedOutput output) {
		failToStart(LeaselessApplication.class, "--clusterboot.quorum.mode=witness", "--clusterboot.port=0");
		assertThat(output).contains("Property: clusterboot.quorum.mode")
			.contains("Value: \"witness\"")
			.contains("Reason: witness needs a lease store that all members share, and there is none")
			.contains("spring-boot-starter-jdbc")
			.contains("a bean of type io.clusterboot.LeaseStore")
			.contains("With R2DBC")
			.contains("clusterboot.quorum.mode=seeds");
	}

	@Test
	void portInUseIsReported(CapturedOutput output) {
		failToStart(BindingApplication.class, "--clusterboot.port=7946", "--failure=Address already in use");
		assertThat(output).contains("Port 7946 on '127.0.0.1' is already in use")
			.contains("set clusterboot.port to another port");
	}

	@Test
	void unavailableBindHostIsReported(CapturedOutput output) {
		failToStart(BindingApplication.class, "--clusterboot.port=7946", "--failure=Cannot assign requested address");
		assertThat(output).contains("It cannot listen on '127.0.0.1', port 7946: Cannot assign requested address.")
			.contains("Set clusterboot.bind-host to an address of this machine");
	}

	private void failToStart(Class<?> application, String... arguments) {
		assertThatException().isThrownBy(
				() -> new SpringApplicationBuilder(application).web(WebApplicationType.NONE).run(arguments).close());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		FakeCluster fakeCluster() {
			return new FakeCluster();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
	static class LeaselessApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class BindingApplication {

		@Bean
		Transport transport(@Value("${failure}") String failure) {
			return new UnbindableTransport(failure);
		}

	}

	private record UnbindableTransport(String failure) implements Transport {

		@Override
		public NodeAddress bind(NodeAddress advertised, String bindHost, int bindPort, Consumer<Input> inputs) {
			throw new BindFailedException(bindHost, advertised.port(), "cannot listen",
					new BindException(this.failure));
		}

		@Override
		public void perform(Output.Network output) {
		}

		@Override
		public void handled(long link) {
		}

		@Override
		public void close() {
		}

	}

}
