package com.example.pricing;

import com.example.pricing.QuoteListener.Quote;
import com.example.pricing.QuoteListener.QuoteRequested;
import io.clusterboot.Cluster;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.routing.WorkerPool;
import io.clusterboot.spring.ClusterRouter;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

/**
 * Tests the examples of the pages on membership, messaging, routers and discovery.
 */
@Tag("slow")
@DirtiesContext
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith(OutputCaptureExtension.class)
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.config.location=classpath:com/example/pricing/application.yml",
				"server.address=127.0.0.1", "spring.grpc.server.enabled=false",
				"logging.level.com.example.pricing=info" })
class PricingTests {

	private static final Quote QUOTE = new Quote("ACME", 42);

	@BeforeEach
	void awaitMembership(@Autowired Cluster cluster) {
		await().until(() -> !cluster.state().upMembers("pricing").isEmpty());
	}

	/**
	 * It runs first, because a test does not see what was logged during an earlier one.
	 */
	@Test
	@Order(1)
	void listenerLogsTheMember(@Autowired Cluster cluster, CapturedOutput output) {
		await()
			.untilAsserted(() -> assertThat(output).contains(cluster.self().address() + " is UP. Pricing members: 1"));
	}

	@Test
	void templateAsksOneMemberOrAll(@Autowired QuoteClient client, @Autowired QuoteSurvey survey) {
		assertThat(client.quote("ACME")).isEqualTo(QUOTE);
		assertThat(survey.lowestPrice("ACME")).isEqualTo(42);
	}

	@Test
	void askForAMisspeltListenerIsCertainlyNotHandled(@Autowired ClusterTemplate template) {
		assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> template.anyMember("pricing").askAndWait("qoutes", "ACME", Quote.class))
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(UndeliveredException.Reason.NO_HANDLER);
				assertThat(ex.mayBeHandled()).isFalse();
			});
	}

	@Test
	void clientCallsTheService(@Autowired Discounts discounts) {
		assertThat(discounts).isNotInstanceOf(DiscountService.class);
		assertThat(discounts.percentFor("staff-7")).isEqualTo(20);
	}

	@Test
	void clientCallsTheSingleton(@Autowired Auction auction) {
		assertThat(auction.bid(7)).isEqualTo(7);
		assertThat(auction.bid(5)).isEqualTo(7);
	}

	@Test
	void routerSendsByRoutingKey(@Autowired QuoteSender sender, @Qualifier("quotes") ClusterRouter router) {
		assertThat(sender.quote("ACME")).isEqualTo(QUOTE);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> router.askAndWait(new QuoteRequested("ACME"), Quote.class));
	}

	@Test
	void oneMemberRunsOnlyItsShareOfThePool(@Autowired WorkerPool pool, @Qualifier("labels") ClusterRouter labels) {
		assertThat(pool.workers()).hasSize(4);
		assertThat(labels.askAndWait("tea", String.class)).matches("Worker \\d+ printed tea");
	}

	@Test
	void httpClientCallsTheRole(@Autowired PriceClient client, @Autowired DiscoveryClient discovery) {
		await().until(() -> !discovery.getInstances("pricing").isEmpty());
		assertThat(client.price("tea")).isEqualTo("tea costs 42");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ImportClusterServices({ Discounts.class, Auction.class })
	@Import({ MemberLog.class, QuoteListener.class, QuoteClient.class, QuoteSurvey.class, QuoteSender.class,
			DiscountService.class, LabelConfiguration.class, PriceController.class, PriceClient.class,
			ClientConfiguration.class, Auctioneer.class })
	static class Application {

	}

}
