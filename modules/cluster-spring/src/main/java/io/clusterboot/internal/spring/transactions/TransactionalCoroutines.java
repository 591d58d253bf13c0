package io.clusterboot.internal.spring.transactions;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.transactions.OpenTransactions.Unseen;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.intrinsics.IntrinsicsKt;
import kotlinx.coroutines.flow.Flow;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Hooks;

import org.springframework.aop.Advisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.PropagationContextElement;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentLruCache;
import org.springframework.util.ReflectionUtils;

/**
 * A coroutine sees its reactive transaction only with a
 * {@link PropagationContextElement}. Spring runs a {@code @Transactional} suspend
 * function in the context of its caller, so this class adds the element there. Only an
 * application with {@code kotlinx-coroutines-reactor} loads it.
 */
public final class TransactionalCoroutines {

	private static final int CACHED_NAMES = 1024;

	private TransactionalCoroutines() {
	}

	/** Returns the advisor that adds the element. */
	public static Advisor advisor(ListableBeanFactory beans) {
		TransactionAttributeSource attributes = new AnnotationTransactionAttributeSource(false);
		return new DefaultPointcutAdvisor(new StaticMethodMatcherPointcut() {

			@Override
			public boolean matches(Method method, Class<?> targetClass) {
				return KotlinDetector.isSuspendingFunction(method)
						&& attributes.hasTransactionAttribute(method, targetClass)
						&& ReactiveTransactions.arePossibleWith(beans);
			}

		}, (MethodInterceptor) TransactionalCoroutines::addElement);
	}

	@SuppressWarnings("unchecked")
	private static @Nullable Object addElement(MethodInvocation invocation) throws Throwable {
		if (Hooks.isAutomaticContextPropagationEnabled()) {
			// The proxy resumes the caller through the original array.
			@Nullable Object[] arguments = invocation.getArguments().clone();
			int last = arguments.length - 1;
			Continuation<Object> caller = (Continuation<Object>) Objects.requireNonNull(arguments[last]);
			arguments[last] = new Caller(caller, caller.getContext().plus(new PropagationContextElement()));
			((ProxyMethodInvocation) invocation).setArguments(arguments);
		}
		return invocation.proceed();
	}

	/**
	 * Returns where a transaction may run a coroutine without the element. Spring tells
	 * only its name, which is that of the method for {@code @Transactional}. Nothing
	 * shows what a {@code TransactionalOperator} runs.
	 */
	static Function<String, Unseen> withoutElement(@Nullable ClassLoader loader) {
		return new ConcurrentLruCache<String, Unseen>(CACHED_NAMES, (name) -> withoutElement(name, loader))::get;
	}

	private static Unseen withoutElement(String name, @Nullable ClassLoader loader) {
		int dot = name.lastIndexOf('.');
		if (dot < 0 || !ClassUtils.isPresent(name.substring(0, dot), loader)) {
			return Unseen.ANYWHERE;
		}
		List<Method> methods = Stream
			.of(ReflectionUtils.getAllDeclaredMethods(ClassUtils.resolveClassName(name.substring(0, dot), loader)))
			.filter((method) -> method.getName().equals(name.substring(dot + 1)))
			.toList();
		if (methods.stream().anyMatch(TransactionalCoroutines::suspendsAndReturnsFlow)) {
			return Unseen.ANYWHERE;
		}
		// The builders of a Mono and a Flux start a coroutine in a new context
		return methods.stream().anyMatch((method) -> Publisher.class.isAssignableFrom(method.getReturnType()))
				? Unseen.ON_THREADS_OF_COROUTINES : Unseen.NOWHERE;
	}

	/** Spring collects such a flow in a new context. */
	private static boolean suspendsAndReturnsFlow(Method method) {
		return KotlinDetector.isSuspendingFunction(method)
				&& new MethodParameter(method, -1).getParameterType() == Flow.class;
	}

	private record Caller(Continuation<Object> original, CoroutineContext context) implements Continuation<Object> {

		@Override
		public CoroutineContext getContext() {
			return this.context;
		}

		@Override
		public void resumeWith(Object result) {
			IntrinsicsKt.intercepted(this.original).resumeWith(result);
		}

	}

}
