package io.clusterboot.sample.quotes;

import java.math.BigDecimal;

import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.json.JsonCompareMode;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

@WebMvcTest(QuoteController.class)
@Tag("slow")
class QuoteControllerTests {

	@Autowired
	private MockMvcTester mvc;

	@MockitoBean
	private Pricing pricing;

	@Test
	void returnsTheQuoteAsJson() {
		given(this.pricing.quote("BRK.B")).willReturn(new Quote("BRK.B", new BigDecimal("412.50"), "10.0.0.5:7946"));
		assertThat(this.mvc.get().uri("/quotes/BRK.B")).hasStatusOk()
			.bodyText()
			.isEqualTo("{\"symbol\":\"BRK.B\",\"price\":412.50,\"servedBy\":\"10.0.0.5:7946\"}");
	}

	@Test
	void isUnavailableWhenNoMemberAnswers() {
		given(this.pricing.quote("ACME"))
			.willThrow(new UndeliveredException(Reason.NO_ROUTEE, "No reachable member has the role 'pricing'"));
		assertThat(this.mvc.get().uri("/quotes/ACME")).hasStatus(HttpStatus.SERVICE_UNAVAILABLE)
			.hasContentTypeCompatibleWith(MediaType.APPLICATION_PROBLEM_JSON)
			.bodyJson()
			.isEqualTo("""
					{ "title": "No member with the role pricing answered", "status": 503, "reason": "NO_ROUTEE",
					  "detail": "No reachable member has the role 'pricing'" }""", JsonCompareMode.LENIENT);
	}

}
