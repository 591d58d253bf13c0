package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterMessagingAutoConfiguration}.
 */
class ClusterMessagingAutoConfigurationTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, JacksonAutoConfiguration.class,
				ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0", "clusterboot.roles=pricing");

	@Test
	void aMemberWithoutMessagingAnnouncesThatItHasNoHandler() {
		TwoNodes.run(TwoNodes.runner(), TwoNodes.runner().withPropertyValues("clusterboot.messaging.enabled=false"),
				(one, two) -> assertThat(NodeServices.of(one.getBean(Cluster.class))
					.offers()
					.of(two.getBean(Cluster.class).self())
					.all()).isEmpty());
	}

	@Test
	void listenerAnswersAnAsk() {
		this.contextRunner.withUserConfiguration(Listeners.class).run((context) -> {
			ClusterTemplate template = context.getBean(ClusterTemplate.class);
			assertThat(template.anyMember("pricing").ask("quotes", new QuoteRequested("ACME"), Quote.class))
				.succeedsWithin(Patience.LIMIT)
				.isEqualTo(new Quote("ACME", 42));
			assertThat(template.anyMember("pricing").ask("quotes", "ACME", String.class)).succeedsWithin(Patience.LIMIT)
				.isEqualTo("text ACME");
		});
	}

	@Test
	void askFailsWithTheExceptionOfTheListener() {
		this.contextRunner.withUserConfiguration(Listeners.class).run((context) -> {
			CompletableFuture<String> answer = context.getBean(ClusterTemplate.class)
				.anyMember("pricing")
				.ask("broken", "x", String.class);
			assertThat(answer).failsWithin(Patience.LIMIT)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(HandlerFailedException.class)
				.withMessageEndingWith("broken");
		});
	}

	@Test
	@Tag("slow")
	void largerPayloadsRequireTheProperty() {
		byte[] large = new byte[1_500_000];
		ApplicationContextRunner plain = TwoNodes.runner().withUserConfiguration(Echo.class);
		TwoNodes.run(plain, plain,
				(one, two) -> assertThat(one.getBean(ClusterTemplate.class)
					.member(two.getBean(Cluster.class).self().address())
					.ask("echo", large, byte[].class)).failsWithin(TIMEOUT)
					.withThrowableOfType(ExecutionException.class)
					.havingCause()
					.withMessageContaining("clusterboot.messaging.max-payload-size"));
		ApplicationContextRunner larger = plain.withPropertyValues("clusterboot.messaging.max-payload-size=2MB");
		TwoNodes.run(larger, larger,
				(one, two) -> assertThat(one.getBean(ClusterTemplate.class)
					.member(two.getBean(Cluster.class).self().address())
					.ask("echo", large, byte[].class)).succeedsWithin(TIMEOUT).isEqualTo(large));
	}

	@Test
	void failsIfAValueIsOutOfRange() {
		this.contextRunner.withPropertyValues("clusterboot.messaging.max-payload-size=1GB")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContaining("clusterboot.messaging.max-payload-size"));
	}

	@Test
	void canBeDisabled() {
		this.contextRunner.withPropertyValues("clusterboot.messaging.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(Messenger.class)
				.doesNotHaveBean(ClusterTemplate.class));
	}

	record QuoteRequested(String symbol) {
	}

	record Quote(String symbol, int price) {
	}

	@Configuration(proxyBeanMethods = false)
	static class Echo {

		@ClusterListener("echo")
		byte[] echo(byte[] bytes) {
			return bytes;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Listeners {

		@ClusterListener("quotes")
		Quote quote(QuoteRequested request, NodeId sender) {
			return new Quote(request.symbol(), 42);
		}

		@ClusterListener("quotes")
		String text(String request) {
			return "text " + request;
		}

		@ClusterListener("broken")
		String broken(String request) {
			throw new IllegalStateException("broken");
		}

	}

}
