package io.clusterboot.system;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import io.clusterboot.topics.TopicSubscription;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * The part of a {@link Replica} that publishes as fast as it can. Its listener does not
 * return until it is released.
 */
@RestController
@ConditionalOnProperty("replica.flood")
class Flood implements TopicListener<Flood.Page> {

	static final String TOPIC = "flood";

	static final int PAGE_BYTES = 16 << 10;

	private final CompletableFuture<Void> released = new CompletableFuture<>();

	private final AtomicInteger published = new AtomicInteger();

	private final AtomicInteger last = new AtomicInteger();

	private final AtomicInteger gaps = new AtomicInteger();

	private final Topic<Page> topic;

	private final TopicSubscription subscription;

	Flood(ClusterTopics topics) {
		this.topic = topics.topic(TOPIC, Page.class);
		this.subscription = this.topic.subscribe(this);
	}

	@PutMapping("/flood/{pages}")
	void start(@PathVariable int pages) {
		new Thread(() -> {
			for (int number = 1; number <= pages; number++) {
				this.topic.publish(new Page(number, "x".repeat(PAGE_BYTES)));
				this.published.set(number);
			}
		}, "flood").start();
	}

	@DeleteMapping("/flood/block")
	void release() {
		this.released.complete(null);
	}

	@GetMapping("/flood")
	Progress progress() {
		return new Progress(this.subscription.ready().isDone(), this.published.get(), this.last.get(), this.gaps.get());
	}

	@Override
	public void onMessage(Page page) {
		this.released.join();
		this.last.set(page.number());
	}

	@Override
	public void onGap(TopicGapEvent gap) {
		this.gaps.incrementAndGet();
	}

	record Page(int number, String text) {
	}

	record Progress(boolean ready, int published, int last, int gaps) {
	}

}
