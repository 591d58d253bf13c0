package io.clusterboot.sample.chat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardOldestPolicy;
import java.util.concurrent.TimeUnit;

import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicSubscription;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter.SseEventBuilder;

/**
 * Sends the lines that a browser posts to any member to the browsers of all members.
 */
@RestController
@ConditionalOnBooleanProperty(name = "clusterboot.enabled", matchIfMissing = true)
class ChatController {

	private static final Logger logger = LoggerFactory.getLogger(ChatController.class);

	private final Map<SseEmitter, Executor> writers = new ConcurrentHashMap<>();

	private final ClusterTopics topics;

	ChatController(ClusterTopics topics) {
		this.topics = topics;
	}

	@PostMapping("/chat")
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void post(@RequestBody ChatLine line) {
		chat().publish(line);
	}

	@GetMapping("/chat")
	@SuppressWarnings("FutureReturnValueIgnored")
	SseEmitter listen() {
		SseEmitter browser = new SseEmitter(Duration.ofMinutes(10).toMillis());
		// A write blocks while the browser does not read, so the listener only queues it.
		Executor writer = new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(256),
				new DiscardOldestPolicy());
		TopicSubscription subscription = chat()
			.subscribe((line) -> writer.execute(() -> send(browser, SseEmitter.event().data(line))));
		subscription.ready().thenRunAsync(() -> send(browser, SseEmitter.event().comment("ready")), writer);
		this.writers.put(browser, writer);
		browser.onTimeout(browser::complete);
		browser.onCompletion(() -> {
			subscription.close();
			this.writers.remove(browser);
		});
		return browser;
	}

	/** A graceful shutdown would wait for the open responses. */
	@EventListener(ContextClosedEvent.class)
	void disconnect() {
		this.writers.forEach((browser, writer) -> writer.execute(browser::complete));
	}

	private Topic<ChatLine> chat() {
		return this.topics.topic("chat", ChatLine.class);
	}

	private static void send(SseEmitter browser, SseEventBuilder event) {
		try {
			browser.send(event);
		}
		catch (IOException | IllegalStateException ex) {
			logger.debug("A browser has left the chat", ex);
		}
	}

}
