package io.clusterboot.spring.test;

import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link TestCluster} that need no members.
 */
class TestClusterTests {

	@Test
	void stopsTheEarlierMembersIfOneFailsToStart() {
		GenericApplicationContext first = new GenericApplicationContext();
		first.refresh();
		MemberApplication orders = mock();
		given(orders.start(any())).willReturn(first).willThrow(new IllegalStateException("No database"));
		TestCluster cluster = new TestCluster(new OwnApplication(mock(), new MockEnvironment()),
				List.of(orders, orders));
		assertThatIllegalStateException().isThrownBy(() -> cluster.start(new GenericApplicationContext()))
			.withMessage("No database");
		assertThat(first.isActive()).isFalse();
	}

}
