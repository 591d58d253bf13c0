package io.clusterboot.internal.spring.feature;

import java.util.concurrent.CompletableFuture;

import org.springframework.beans.factory.BeanFactory;

/**
 * Lets the test kit control the state that a feature keeps in a member. The module of the
 * feature lists the implementation in {@code META-INF/spring.factories}. Only the test
 * kit creates it, once for each member, and adds it to the beans.
 */
public interface TestSupport {

	/** Forgets what an earlier test has left, and completes when that is done. */
	CompletableFuture<Void> reset(BeanFactory beans);

	/** The member is about to crash, although its context then closes in order. */
	default void onCrash() {
	}

}
