package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.DeputyLeaseStore.Entry;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.LeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.stores.lease.LeaseStoreContract;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration.LazyLeaseStore;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.StaticListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link LazyLeaseStore}.
 */
class LazyLeaseStoreTests {

	private static final NodeId HOLDER = LeaseStoreContract.node("a");

	@Test
	void supportsDeputiesOnlyIfTheBeanDoes() {
		assertThat(lazy(mock(LeaseStore.class)).supportsDeputies()).isFalse();
		assertThat(lazy(mock(DeputyLeaseStore.class)).supportsDeputies()).isFalse();
	}

	@Test
	void passesEntriesToTheBean() {
		DeputyLeaseStore bean = mock();
		Entry entry = LeaseStoreContract.entry(HOLDER, 1);
		Reading reading = new Reading("revision", "", 1, 0, List.of(), Duration.ZERO, Duration.ZERO, 0, false);
		given(bean.supportsDeputies()).willReturn(true);
		given(bean.read("shop")).willReturn(Optional.of(reading));
		given(bean.take("shop", "revision", entry)).willReturn(OptionalLong.of(2));
		given(bean.renew("shop", 2, entry)).willReturn(true);
		DeputyLeaseStore store = lazy(bean);
		assertThat(store.supportsDeputies()).isTrue();
		assertThat(store.read("shop")).contains(reading);
		assertThat(store.take("shop", "revision", entry)).hasValue(2);
		assertThat(store.renew("shop", 2, entry)).isTrue();
		store.release("shop", HOLDER, 2, true);
		then(bean).should().release("shop", HOLDER, 2, true);
	}

	private static DeputyLeaseStore lazy(LeaseStore bean) {
		return new LazyLeaseStore(
				new StaticListableBeanFactory(Map.of("store", bean)).getBeanProvider(LeaseStore.class));
	}

}
