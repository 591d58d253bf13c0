package io.clusterboot.benchmarks.hotpath;

import io.clusterboot.ClusterId;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.transport.grpc.WireFormat;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;

/**
 * Encodes the answer to a join, which is the largest message of the membership.
 */
public class FrameBenchmark extends HotPath {

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private Response welcome = new Response.Starting(SampleCluster.id(0), 0);

	/**
	 * Creates the answer.
	 */
	@Setup
	public void prepare() {
		this.welcome = new Response.Welcome(new ClusterId(1, 2), SampleCluster.of(this.members).toDelta());
	}

	/**
	 * Encodes the complete state for a joining node.
	 * @return the encoded response
	 */
	@Benchmark
	public byte[] encodeWelcome() {
		return WireFormat.encode(this.welcome);
	}

}
