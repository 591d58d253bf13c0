package com.example.shop;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
class ParcelController {

	private final Map<SseEmitter, Executor> browsers = new ConcurrentHashMap<>();

	private final ApplicationEventPublisher events;

	private volatile boolean stopping;

	ParcelController(ApplicationEventPublisher events) {
		this.events = events;
	}

	@PostMapping("/parcels/{parcel}/{place}")
	void move(@PathVariable String parcel, @PathVariable String place) {
		this.events.publishEvent(new ParcelMoved(parcel, place));
	}

	@GetMapping("/parcels")
	SseEmitter follow() throws IOException {
		SseEmitter browser = new SseEmitter(Duration.ofMinutes(10).toMillis());
		browser.onTimeout(browser::complete);
		browser.onCompletion(() -> this.browsers.remove(browser));
		// A write blocks while a browser does not read, so each has its own queue
		this.browsers.put(browser, new ThreadPoolExecutor(0, 1, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(256),
				new ThreadPoolExecutor.DiscardOldestPolicy()));
		browser.send(SseEmitter.event().comment("connected"));
		if (this.stopping) {
			browser.complete();
		}
		return browser;
	}

	@EventListener
	void onMoved(ParcelMoved event) {
		this.browsers.forEach((browser, writer) -> writer.execute(() -> {
			try {
				browser.send(event);
			}
			catch (IOException | IllegalStateException ex) {
				this.browsers.remove(browser);
			}
		}));
	}

	/** Each browser reconnects, and can then load what it has missed. */
	@EventListener(TopicGapEvent.class)
	void disconnect() {
		this.browsers.forEach((browser, writer) -> writer.execute(browser::complete));
	}

	/** A graceful shutdown would wait for the open responses. */
	@EventListener(ContextClosedEvent.class)
	void onStop() {
		this.stopping = true;
		disconnect();
	}

	@ClusterWide
	record ParcelMoved(String parcel, String place) {
	}

}
