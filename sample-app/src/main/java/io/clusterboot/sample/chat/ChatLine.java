package io.clusterboot.sample.chat;

import org.springframework.util.Assert;

/**
 * A line of the chat.
 *
 * @param text the text, with up to 1,000 characters
 */
record ChatLine(String text) {

	ChatLine {
		Assert.hasText(text, "'text' must not be empty");
		Assert.isTrue(text.length() <= 1000, "'text' must not be longer than 1,000 characters");
	}

}
