package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.beans.CachingMethod;
import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleKey;

/** Replaces Spring's interceptor for a class of entities, to add the id to cache keys. */
@SuppressWarnings("serial")
final class EntityCaching extends CacheInterceptor {

	private static final ThreadLocal<String> ID = new ThreadLocal<>();

	private static final int MAX_KEYS = 1000;

	private final Set<String> read = new HashSet<>();

	/** The evictions and puts of other beans would miss a changed key. */
	private final Set<String> writtenByOthers = new HashSet<>();

	private final Set<Method> withoutId = ConcurrentHashMap.newKeySet();

	private final Map<Object, String> idsByKey = new ConcurrentHashMap<>();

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

		private @Nullable Object generated;

		Keys(CacheOperationMetadata metadata, @Nullable Object[] args, Object target, String id) {
			super(metadata, args, target);
			this.id = id;
		}

		@Override
		protected boolean isConditionPassing(@Nullable Object result) {
			return super.isConditionPassing(result)
					&& (!(getOperation() instanceof CacheableOperation) || mayCache(result));
		}

		/**
		 * Other beans may evict a key, and would miss a changed one.
		 */
		private boolean mayCache(@Nullable Object result) {
			Object key = declaredKey(result);
			if (hasId(key)) {
				return true;
			}
			boolean mayChange = Collections.disjoint(EntityCaching.this.writtenByOthers, getCacheNames());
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
			boolean stays = key == null || hasId(key);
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

		/**
		 * Whether a key is the id, or can contain it. That is assumed of one that is
		 * built from the entity or from an argument that is the id, until two ids produce
		 * it.
		 */
		private boolean hasId(@Nullable Object key) {
			if (key == null || isId(key)) {
				return key != null;
			}
			CacheOperation operation = getOperation();
			if (!(operation.getKey().contains("target") || !operation.getKeyGenerator().isEmpty()
					|| Stream.of(getArgs()).anyMatch(this::isId))) {
				return false;
			}
			Map<Object, String> ids = EntityCaching.this.idsByKey;
			if (ids.size() >= MAX_KEYS) {
				ids.clear();
			}
			return !EntityCaching.this.withoutId.contains(getMethod()) && (operation instanceof CacheEvictOperation
					|| ids.computeIfAbsent(List.of(getCacheNames(), key), (first) -> this.id).equals(this.id));
		}

		private boolean isId(@Nullable Object value) {
			return (value instanceof String || value instanceof Number || value instanceof UUID)
					&& this.id.equals(value.toString());
		}

	}

}
