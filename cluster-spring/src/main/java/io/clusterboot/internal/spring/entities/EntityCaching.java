package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.cache.CachingMethod;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Replaces Spring's interceptor for a class of entities, to add the id to cache keys. */
@SuppressWarnings("serial")
final class EntityCaching extends CacheInterceptor {

	private static final ThreadLocal<String> ID = new ThreadLocal<>();

	private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

	private final Set<String> read = new HashSet<>();

	/** The evictions and puts of other beans would miss a changed key. */
	private final Set<String> writtenByOthers = new HashSet<>();

	private final Set<Method> withoutId = ConcurrentHashMap.newKeySet();

	EntityCaching(CacheInterceptor original, Class<?> type, ConfigurableListableBeanFactory beans) {
		configure(original::getErrorHandler, original::getKeyGenerator, original::getCacheResolver, null);
		setCacheOperationSource(original.getCacheOperationSource());
		setBeanFactory(beans);
		afterSingletonsInstantiated();
		for (CachingMethod caching : CachingMethod.in(beans)) {
			boolean own = caching.method().getDeclaringClass().isAssignableFrom(type);
			if (caching.operation() instanceof CacheableOperation) {
				this.read.addAll(own ? caching.operation().getCacheNames() : Set.of());
			}
			else if (!own && !(caching.operation() instanceof CacheEvictOperation evict && evict.isCacheWide())) {
				this.writtenByOthers.addAll(caching.operation().getCacheNames());
			}
		}
	}

	MethodInterceptor forId(String id) {
		return (invocation) -> {
			ID.set(id);
			try {
				return invoke(invocation);
			}
			finally {
				ID.remove();
			}
		};
	}

	@Override
	protected CacheOperationContext getOperationContext(CacheOperation operation, Method method,
			@Nullable Object[] args, Object target, Class<?> targetClass) {
		return (operation.getCacheNames().isEmpty() || !Collections.disjoint(this.read, operation.getCacheNames()))
				? new Keys(getCacheOperationMetadata(operation, method, targetClass), args, target,
						Objects.requireNonNull(ID.get()))
				: super.getOperationContext(operation, method, args, target, targetClass);
	}

	private final class Keys extends CacheOperationContext {

		private final String id;

		private final Function<Object, Keys> forTarget;

		private @Nullable Object generated;

		Keys(CacheOperationMetadata metadata, @Nullable Object[] args, Object target, String id) {
			super(metadata, args, target);
			this.id = id;
			this.forTarget = (other) -> new Keys(metadata, args, other, id);
		}

		@Override
		protected boolean isConditionPassing(@Nullable Object result) {
			return super.isConditionPassing(result)
					&& (!(getOperation() instanceof CacheableOperation) || mayCache(result));
		}

		/**
		 * Other code may evict a key that contains the id, and would miss a changed one.
		 */
		private boolean mayCache(@Nullable Object result) {
			Object key = declaredKey(result);
			if (hasId(key, result)) {
				return true;
			}
			boolean mayChange = !containsId(key, "\\p{Alnum}")
					&& Collections.disjoint(EntityCaching.this.writtenByOthers, getCacheNames());
			if (EntityCaching.this.withoutId.add(getMethod())) {
				Loggers.ENTITIES.warn(
						"A cache key lacks the id of its entity: the result of {} {}. Use target.id in the key, or move a result that all ids share to another bean",
						getMethod(),
						mayChange ? "gets the id added, so evictions by other ids or through a CacheManager miss it"
								: "is not cached, because other code may write by that key");
			}
			return mayChange;
		}

		@Override
		protected @Nullable Object generateKey(@Nullable Object result) {
			Object key = declaredKey(result);
			// the length keeps the texts of keys apart, which remote caches store
			Object extended = new SimpleKey(getTarget().getClass().getName(), this.id.length(), this.id, key);
			boolean stays = key == null || hasId(key, result);
			if (key != null && !(getOperation() instanceof CacheableOperation)
					&& !(stays && EntityCaching.this.withoutId.isEmpty())) {
				// another method or id may have stored the entry in the other form
				getCaches().forEach((cache) -> doEvict(cache, stays ? extended : key, false));
			}
			this.generated = stays ? key : extended;
			return this.generated;
		}

		@Override
		protected @Nullable Object getGeneratedKey() {
			return this.generated;
		}

		private @Nullable Object declaredKey(@Nullable Object result) {
			return super.generateKey(result);
		}

		/** Whether a key is the id, or contains it and reads it from a field. */
		private boolean hasId(@Nullable Object key, @Nullable Object result) {
			if (String.valueOf(key).equals(this.id)) {
				return true;
			}
			if (!containsId(key, "\\d") || getTarget() instanceof Record) {
				return false;
			}
			Keys ofCopy = this.forTarget.apply(copyWithoutId());
			try {
				return !Objects.equals(key, ofCopy.declaredKey(result));
			}
			catch (RuntimeException ex) {
				// the key needs a field that the copy lacks
				return true;
			}
		}

		private boolean containsId(@Nullable Object key, String notNextTo) {
			return String.valueOf(key)
				.matches("(?s).*(?<!" + notNextTo + ")" + Pattern.quote(this.id) + "(?!" + notNextTo + ").*");
		}

		private Object copyWithoutId() {
			Object copy = OBJENESIS.newInstance(getTarget().getClass());
			ReflectionUtils.doWithFields(copy.getClass(), (field) -> {
				Object value = field.get(getTarget());
				boolean simple = value != null && ClassUtils.isSimpleValueType(value.getClass());
				if (!(value instanceof EntityContext || (simple && String.valueOf(value).equals(this.id)))) {
					field.set(copy, value);
				}
			}, (field) -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
			return copy;
		}

	}

}
