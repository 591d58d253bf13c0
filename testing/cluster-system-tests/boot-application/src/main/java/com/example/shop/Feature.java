package com.example.shop;

import java.util.concurrent.Callable;

import io.clusterboot.spring.ClusterTemplate;

import org.springframework.beans.factory.BeanFactory;

/**
 * A feature that the member checkout uses together with the member pricing. It gets the
 * beans of the cluster late, so that the application also starts without them.
 */
interface Feature {

	/** Returns the line to print. */
	String use(BeanFactory beans) throws Exception;

	static <T> T askPricing(BeanFactory beans, String listener, Object request, Class<T> answer) {
		return beans.getBean(ClusterTemplate.class).anyMember("pricing").askAndWait(listener, request, answer);
	}

	/** The script limits the time. */
	static void await(Callable<Boolean> condition) throws Exception {
		while (!condition.call()) {
			Thread.sleep(20);
		}
	}

}
