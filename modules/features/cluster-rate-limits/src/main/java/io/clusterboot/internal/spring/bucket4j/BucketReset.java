package io.clusterboot.internal.spring.bucket4j;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.spring.feature.TestSupport;

import org.springframework.beans.factory.BeanFactory;

/** Forgets the buckets of a member between two tests. */
final class BucketReset implements TestSupport {

	@Override
	public CompletableFuture<Void> reset(BeanFactory beans) {
		beans.getBeanProvider(Buckets.class).ifAvailable(Buckets::clear);
		return CompletableFuture.completedFuture(null);
	}

}
