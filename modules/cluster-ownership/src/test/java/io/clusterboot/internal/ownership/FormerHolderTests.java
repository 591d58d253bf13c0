package io.clusterboot.internal.ownership;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what the grant of a shard says about its holder before. */
class FormerHolderTests {

	private static final String SHARD = ShardClaim.PREFIX + "Tenant/7";

	private final Processes processes = new Processes(3);

	@Test
	void aClaimThatWaitsLearnsTheLastOfSeveralHolders() {
		long first = claim(1);
		long second = claim(2);
		this.processes.pass(10);
		long third = claim(3);
		this.processes.get(1).release(first);
		long token = this.processes.get(2).token(second);
		this.processes.get(2).release(second);
		assertThat(formerToken(1, first)).isZero();
		assertThat(formerToken(3, third)).isPositive().isEqualTo(token);
	}

	@Test
	void aClaimAfterTheReleaseLearnsItToo() {
		long first = claim(2);
		long token = this.processes.get(2).token(first);
		this.processes.get(2).release(first);
		assertThat(formerToken(3, claim(3))).isPositive().isEqualTo(token);
	}

	@Test
	void aLeaderKnowsNoHolderOfAnEarlierTerm() {
		this.processes.get(2).release(claim(2));
		this.processes.lead(2);
		this.processes.get(2).release(claim(2));
		this.processes.lead(1);
		assertThat(formerToken(3, claim(3))).isZero();
	}

	private long claim(int process) {
		return this.processes.get(process).claim(ClaimKind.LOCK, SHARD);
	}

	private long formerToken(int process, long claim) {
		return this.processes.get(process).outputs.stream()
			.filter(SessionOutput.Granted.class::isInstance)
			.map(SessionOutput.Granted.class::cast)
			.filter((granted) -> granted.claim() == claim)
			.findFirst()
			.orElseThrow()
			.formerToken();
	}

}
