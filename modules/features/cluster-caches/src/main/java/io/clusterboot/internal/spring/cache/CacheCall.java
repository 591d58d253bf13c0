package io.clusterboot.internal.spring.cache;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Set;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AbstractBeanFactoryPointcutAdvisor;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * One call of a method with caching annotations, of Spring or of JSR-107. It is current
 * while their interceptor runs, but not in the method itself. So a {@link CacheView}
 * knows that a put after a miss of the same call is a load.
 */
final class CacheCall {

	private static final Set<String> ADVISORS = Set.of(
			"org.springframework.cache.interceptor.BeanFactoryCacheOperationSourceAdvisor",
			"org.springframework.cache.jcache.interceptor.BeanFactoryJCacheOperationSourceAdvisor");

	private static final ThreadLocal<@Nullable CacheCall> CURRENT = new ThreadLocal<>();

	private final long began = Versions.current();

	private volatile boolean bound;

	private CacheCall() {
	}

	static @Nullable CacheCall current() {
		return CURRENT.get();
	}

	/** Returns the {@link Versions version} before the method ran. */
	long began() {
		return this.began;
	}

	/** Returns whether a reactive transaction would be current when the result is put. */
	boolean isBound() {
		return this.bound;
	}

	/** Marks the calls of a bean, if it is the advisor of the annotations. */
	static void observe(Object bean, ListableBeanFactory beans) {
		if (ADVISORS.contains(bean.getClass().getName()) && bean instanceof AbstractBeanFactoryPointcutAdvisor advisor
				&& advisor.getAdvice() instanceof MethodInterceptor interceptor) {
			advisor.setAdvice(new Marking(interceptor, ReactiveTransactions.arePossibleWith(beans)));
		}
	}

	private record Marking(MethodInterceptor interceptor, boolean reactive) implements MethodInterceptor {

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			CacheCall outer = CURRENT.get();
			CURRENT.set(new CacheCall());
			try {
				return this.interceptor.invoke(new Body(invocation, this.reactive));
			}
			finally {
				CURRENT.set(outer);
			}
		}

	}

	/**
	 * The method. The interceptor changes caches below its result, if that is reactive.
	 */
	private record Body(MethodInvocation invocation, boolean reactive) implements MethodInvocation {

		@Override
		public @Nullable Object proceed() throws Throwable {
			CacheCall call = CURRENT.get();
			CURRENT.set(null);
			try {
				Object result = this.invocation.proceed();
				// The interceptor shares a Flux, which hides the context of its
				// subscriber
				if (this.reactive && call != null
						&& getMethod().getReturnType().getName().equals("reactor.core.publisher.Mono")) {
					call.bound = true;
				}
				return this.reactive ? ReactiveTransactions.bind(result, getMethod().getReturnType()) : result;
			}
			finally {
				CURRENT.set(call);
			}
		}

		@Override
		public Method getMethod() {
			return this.invocation.getMethod();
		}

		@Override
		public @Nullable Object[] getArguments() {
			return this.invocation.getArguments();
		}

		@Override
		public @Nullable Object getThis() {
			return this.invocation.getThis();
		}

		@Override
		public AccessibleObject getStaticPart() {
			return this.invocation.getStaticPart();
		}

	}

}
