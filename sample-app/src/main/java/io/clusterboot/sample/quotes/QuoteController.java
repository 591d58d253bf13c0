package io.clusterboot.sample.quotes;

import io.clusterboot.messaging.UndeliveredException;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * Returns quotes on any member. The call goes to a member with the role {@code pricing}.
 */
@RestController
class QuoteController {

	private final Pricing pricing;

	QuoteController(Pricing pricing) {
		this.pricing = pricing;
	}

	@GetMapping("/quotes/{symbol}")
	Quote quote(@PathVariable String symbol) {
		return this.pricing.quote(symbol);
	}

	@ExceptionHandler
	ProblemDetail onUndelivered(UndeliveredException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, ex.getMessage());
		problem.setTitle("No member with the role pricing answered");
		problem.setProperty("reason", ex.reason());
		return problem;
	}

}
