package io.clusterboot.internal.bucket4j;

import java.util.function.Consumer;

import io.clusterboot.internal.bucket4j.protocol.BucketRules;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.testsupport.HeldTimer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the threads of the rate limits. */
class BucketsTests {

	private final NodeServices node = new NodeServices(new Watchdog());

	private final Buckets buckets = new Buckets("shop", 1 << 20, new NoRules(), this.node,
			(task) -> new Thread(task).start());

	@AfterEach
	void stop() {
		this.buckets.close();
	}

	@Test
	void theStageAfterTheHandOverDelaysNoTimer() {
		try (HeldTimer timer = new HeldTimer(this.node)) {
			timer.assertNotDelayedByCallbackOf(this.buckets.leave());
		}
	}

	private static final class NoRules implements BucketRules {

		@Override
		public long now() {
			return 0;
		}

		@Override
		public byte[] run(byte[] command, @Nullable Copy bucket, Consumer<Copy> write) {
			throw new AssertionError("No test has buckets");
		}

		@Override
		public byte[] runWithoutTokens(byte[] command, Copy model) {
			return command;
		}

		@Override
		public boolean hasTokens(Copy copy) {
			throw new AssertionError("No test has buckets");
		}

		@Override
		public boolean isEmptier(Copy copy, Copy other) {
			throw new AssertionError("No test has buckets");
		}

	}

}
