package io.clusterboot.benchmarks.limits;

import java.lang.reflect.Proxy;
import java.time.Duration;

import io.github.bucket4j.Bucket;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Tests that only correct buckets give a figure. */
class BucketMeasuresTests {

	private static final Duration TURN = Duration.ofMillis(1);

	@Test
	void measuresBucketsThatChargeEachRequest() throws Exception {
		BucketMeasures measures = new BucketMeasures(
				(key, limit) -> Bucket.builder().addLimit(limit.get().getBandwidths()[0]).build(), "busy");
		assertThat(measures.measure(TURN, false)).containsOnlyKeys("manyPerSecond", "busyPerSecond", "medianNanos");
	}

	@Test
	void rejectsBucketsThatAdmitWithoutCharging() {
		BucketMeasures measures = new BucketMeasures((key, limit) -> answering(true), "busy");
		assertThatIllegalStateException().isThrownBy(() -> measures.measure(TURN, false))
			.withMessageEndingWith("admitted for 0 tokens");
	}

	@Test
	void rejectsBucketsThatRefuse() {
		BucketMeasures measures = new BucketMeasures((key, limit) -> answering(false), "busy");
		assertThatException().isThrownBy(() -> measures.measure(TURN, false)).withMessageContaining("refused");
	}

	/** Returns a bucket whose tokens never change. */
	private static Bucket answering(boolean admitted) {
		return (Bucket) Proxy.newProxyInstance(Bucket.class.getClassLoader(), new Class<?>[] { Bucket.class },
				(bucket, method, arguments) -> method.getName().equals("tryConsume") ? (Object) admitted : (Object) 1L);
	}

}
