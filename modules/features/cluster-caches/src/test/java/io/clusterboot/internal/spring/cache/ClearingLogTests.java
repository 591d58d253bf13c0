package io.clusterboot.internal.spring.cache;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when {@link StalenessBound} logs that it clears the caches. */
@ExtendWith(OutputCaptureExtension.class)
class ClearingLogTests {

	@Test
	void slowStartIsNotLoggedUnlessTheNodeStaysBehind(CapturedOutput log) {
		FakeMember member = new FakeMember();
		member.cutOff();
		StalenessBound bound = new StalenessBound(FakeMember.BOUND, FakeMember.MAX_AGE, member);
		bound.locked(bound::renew);
		assertThat(log).doesNotContain("Cache is cleared");
		member.now.addAndGet(FakeMember.BOUND.toNanos());
		bound.locked(bound::renew);
		assertThat(log).contains("Cache is cleared");
	}

}
