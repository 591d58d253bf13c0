package io.clusterboot.internal.spring.beans;

import org.aopalliance.intercept.MethodInterceptor;

/**
 * The advice that one feature puts around an interceptor of Spring. It stays when another
 * feature replaces that interceptor.
 */
public interface WrappingAdvice extends MethodInterceptor {

	MethodInterceptor interceptor();

	/** Returns the same advice around another interceptor. */
	WrappingAdvice around(MethodInterceptor other);

}
