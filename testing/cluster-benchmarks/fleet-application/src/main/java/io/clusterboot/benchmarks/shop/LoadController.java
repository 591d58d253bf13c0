package io.clusterboot.benchmarks.shop;

import java.util.Random;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Keeps threads computing and allocating, like the requests of a peak.
 */
@RestController
class LoadController {

	/** Keeps the compiler from removing the work. */
	private volatile long[] result = {};

	/** The times are those of the clock, so that all replicas begin and end together. */
	@PostMapping("/load/{threads}/{from}/{until}")
	void begin(@PathVariable int threads, @PathVariable long from, @PathVariable long until) {
		for (int i = 0; i < threads; i++) {
			Thread thread = new Thread(() -> compute(from, until), "busy-" + i);
			thread.setDaemon(true);
			thread.start();
		}
	}

	private void compute(long from, long until) {
		try {
			Thread.sleep(Math.max(0, from - System.currentTimeMillis()));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return;
		}
		Random random = new Random(this.result.length);
		while (System.currentTimeMillis() < until) {
			this.result = random.longs(512).sorted().toArray();
		}
	}

}
