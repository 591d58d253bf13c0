package io.clusterboot.benchmarks.hotpath;

import java.time.Duration;

import io.clusterboot.internal.detection.PhiAccrual;
import io.clusterboot.settings.FailureDetectorSettings;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Setup;

/**
 * Measures the failure detector of one subject with a full window.
 */
public class PhiBenchmark extends HotPath {

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private PhiAccrual phi = new PhiAccrual(FailureDetectorSettings.DEFAULT, 0);

	private long now;

	/**
	 * Fills the window.
	 */
	@Setup
	public void prepare() {
		this.phi = new PhiAccrual(FailureDetectorSettings.DEFAULT, 0);
		this.now = 0;
		for (int i = 0; i < 100; i++) {
			heartbeat();
		}
	}

	/**
	 * Records an answer to a probe.
	 * @return the time of the last answer
	 */
	@Benchmark
	public long heartbeat() {
		this.now += 990 + (this.now & 15);
		this.phi.heartbeat(this.now);
		return this.phi.last();
	}

	/**
	 * Computes phi after a silence.
	 * @return phi
	 */
	@Benchmark
	public double phi() {
		return this.phi.phi(this.now + 2500, PAUSE);
	}

	/**
	 * Computes the time at which the subject becomes suspected.
	 * @return the time
	 */
	@Benchmark
	public long suspicionAt() {
		return this.phi.suspicionAt(1000);
	}

}
