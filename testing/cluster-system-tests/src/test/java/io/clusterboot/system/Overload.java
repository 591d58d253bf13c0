package io.clusterboot.system;

import java.util.Random;

import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Overloads a {@link Replica} on request. Threads then compute and allocate, so that each
 * other thread waits for a processor and for garbage collections.
 */
@RestController
class Overload {

	private static final int THREADS_PER_PROCESSOR = 10;

	private volatile boolean busy;

	/** Keeps the compiler from removing the work. */
	private volatile long[] result = {};

	@PutMapping("/overload")
	void begin() {
		this.busy = true;
		for (int i = 0; i < THREADS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors(); i++) {
			Workload.startThread("busy", this::compute);
		}
	}

	@DeleteMapping("/overload")
	void end() {
		this.busy = false;
	}

	private void compute() {
		Random random = new Random(this.result.length);
		while (this.busy) {
			this.result = random.longs(512).sorted().toArray();
		}
	}

}
