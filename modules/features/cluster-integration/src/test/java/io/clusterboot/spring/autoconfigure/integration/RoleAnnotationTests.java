package io.clusterboot.spring.autoconfigure.integration;

import java.util.List;
import java.util.Objects;

import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;
import org.springframework.integration.annotation.Role;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.core.MessageSource;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.endpoint.MessageProducerSupport;
import org.springframework.integration.handler.LoggingHandler;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.support.GenericMessage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Role @Role} on a {@link Bean @Bean} method.
 */
@Tag("slow")
@Tag("patient")
class RoleAnnotationTests {

	private static final String ROLE = "importer";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterIntegrationAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0")
		.withUserConfiguration(Integration.class);

	@ParameterizedTest
	@ValueSource(classes = { OnAdapter.class, OnFlow.class, OnSource.class })
	void startFailsIfSpringIntegrationIgnoresTheAnnotation(Class<?> configuration) {
		this.contextRunner.withUserConfiguration(configuration).run((context) -> {
			assertThat(context).hasFailed();
			assertThat(analyses(context.getStartupFailure())).singleElement().satisfies((analysis) -> {
				assertThat(analysis.getDescription()).contains("@Role(\"importer\")", "'files'", "each member");
				assertThat(analysis.getAction()).contains("setRole(\"importer\")");
			});
		});
	}

	@Test
	void acceptsTheAnnotationOnBeansThatAreInTheRole() {
		this.contextRunner.withUserConfiguration(InTheRole.class)
			.run((context) -> assertThat(
					context.getBean(SmartLifecycleRoleController.class).getEndpointsRunningStatus(ROLE))
				.hasSize(3));
	}

	@Test
	void leavesTheAnnotationToAnotherInitiator() {
		this.contextRunner.withUserConfiguration(OnAdapter.class)
			.withBean(DefaultLeaderEventPublisher.class, () -> new DefaultLeaderEventPublisher())
			.run((context) -> assertThat(context).hasNotFailed());
	}

	private static List<FailureAnalysis> analyses(Throwable failure) {
		// Some analyzers of Spring Boot need arguments.
		return SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class, FailureHandler.logging(LogFactory.getLog(RoleAnnotationTests.class)))
			.stream()
			.map((analyzer) -> analyzer.analyze(failure))
			.filter(Objects::nonNull)
			.toList();
	}

	private static MessageProducerSupport newAdapter() {
		MessageProducerSupport adapter = new MessageProducerSupport() {
		};
		adapter.setOutputChannelName("nullChannel");
		return adapter;
	}

	@EnableIntegration
	static class Integration {

	}

	static class OnAdapter {

		@Bean
		@Role(ROLE)
		MessageProducerSupport files() {
			return newAdapter();
		}

		@Bean
		MessageProducerSupport other() {
			MessageProducerSupport adapter = newAdapter();
			adapter.setRole(ROLE);
			return adapter;
		}

	}

	static class OnFlow {

		@Bean
		@Role(ROLE)
		IntegrationFlow files() {
			return IntegrationFlow.fromSupplier(() -> "file", (endpoint) -> endpoint.poller(Pollers.fixedDelay(100)))
				.nullChannel();
		}

	}

	static class OnSource {

		@Bean
		@Role(ROLE)
		MessageSource<String> files() {
			return () -> new GenericMessage<>("file");
		}

	}

	static class InTheRole {

		@Bean
		@Role(ROLE)
		MessageProducerSupport adapter() {
			MessageProducerSupport adapter = newAdapter();
			adapter.setRole(ROLE);
			return adapter;
		}

		@Bean
		@Role(ROLE)
		@ServiceActivator(inputChannel = "files")
		MessageHandler handler() {
			return new LoggingHandler("INFO");
		}

		@Bean
		@Role(ROLE)
		IntegrationFlow flow() {
			return (flow) -> flow.bridge((endpoint) -> endpoint.role(ROLE)).nullChannel();
		}

	}

}
