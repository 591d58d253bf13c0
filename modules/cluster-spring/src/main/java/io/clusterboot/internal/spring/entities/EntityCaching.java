package io.clusterboot.internal.spring.entities;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.entities.EntityContext;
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
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/** Replaces Spring's interceptor for a class of entities, to add the id to cache keys. */
@SuppressWarnings("serial")
final class EntityCaching extends CacheInterceptor {

	private static final ThreadLocal<Instance> INSTANCE = new ThreadLocal<>();

	private static final SpringObjenesis OBJENESIS = new SpringObjenesis();

	/** The literals before and after the first variable part of an expression. */
	private static final Pattern LITERALS = Pattern.compile("(?:'([^']*)')?[^']*(?:'([^']*)')?");

	/** No such id is the start of another. */
	private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

	private static final int MAX_KEYS = 1000;

	private final Set<String> read = new HashSet<>();

	/** The evictions and puts of other beans would miss a changed key. */
	private final Set<String> writtenByOthers = new HashSet<>();

	private final Set<Method> withoutId = ConcurrentHashMap.newKeySet();

	private final Map<CacheOperation, Boolean> readsFields = new ConcurrentHashMap<>();

	/** Two ids have produced the same key for these, so it does not encode the id. */
	private final Set<Method> shared = ConcurrentHashMap.newKeySet();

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
		Instance instance = new Instance(id, new ConcurrentHashMap<>());
		return (invocation) -> {
			INSTANCE.set(instance);
			try {
				return invoke(invocation);
			}
			finally {
				INSTANCE.remove();
			}
		};
	}

	@Override
	protected CacheOperationContext getOperationContext(CacheOperation operation, Method method,
			@Nullable Object[] args, Object target, Class<?> targetClass) {
		return (operation.getCacheNames().isEmpty() || !Collections.disjoint(this.read, operation.getCacheNames()))
				? new Keys(getCacheOperationMetadata(operation, method, targetClass), args, target,
						Objects.requireNonNull(INSTANCE.get()))
				: super.getOperationContext(operation, method, args, target, targetClass);
	}

	/** Remembers which keys depend on a field with the id. */
	private record Instance(String id, Map<CacheOperation, Boolean> readsId) {
	}

	private final class Keys extends CacheOperationContext {

		private final Function<Object, Keys> forTarget;

		private final Instance instance;

		private final String id;

		private @Nullable Object generated;

		Keys(CacheOperationMetadata metadata, @Nullable Object[] args, Object target, Instance instance) {
			super(metadata, args, target);
			this.forTarget = (other) -> new Keys(metadata, args, other, instance);
			this.instance = instance;
			this.id = instance.id();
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
			if (key == null || hasId(key, result)) {
				return true;
			}
			boolean mayChange = !mayEncodeId(key, result) && !containsId(key.toString(), Character::isLetterOrDigit)
					&& Collections.disjoint(EntityCaching.this.writtenByOthers, getCacheNames());
			if (EntityCaching.this.withoutId.add(getMethod())) {
				Loggers.ENTITIES.warn(
						"A cache key lacks the id of its entity: the result of {} {}. Begin the key with the unchanged target.id and a separator that no id contains, or move a result that all ids share to another bean",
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

		/** Whether no other id uses this key as it is. */
		private boolean hasId(Object key, @Nullable Object result) {
			String text = key.toString();
			if (text.equals(this.id)) {
				return true;
			}
			if (!containsId(text, Character::isDigit)) {
				return false;
			}
			boolean first = beginsWithId(key, text);
			if (!first && !this.instance.readsId().computeIfAbsent(getOperation(), (absent) -> readsId(key, result))) {
				return false;
			}
			// the end of one id may look like the argument of another
			return !(getOperation() instanceof CacheableOperation) || (first ? claim(key) : !isShared(key));
		}

		/** Several ids can occur in a key by chance, but only one as its first part. */
		private boolean beginsWithId(Object key, String text) {
			if (key instanceof SimpleKey || key instanceof List) {
				return !this.id.contains(",") && text.startsWith(this.id + ",", text.indexOf('[') + 1);
			}
			Matcher literals = LITERALS.matcher(getOperation().getKey());
			if (!literals.lookingAt()) {
				return false;
			}
			String start = Objects.toString(literals.group(1), "") + this.id;
			String separator = literals.group(2);
			return (separator != null) ? (!this.id.contains(separator) || UUID_TEXT.matcher(this.id).matches())
					&& text.startsWith(start + separator) : text.equals(start);
		}

		/** Whether the id may be in a key in another form, such as a hash. */
		private boolean mayEncodeId(Object key, @Nullable Object result) {
			boolean fromId = Stream.of(getArgs()).anyMatch(this::isId) && !Arrays.asList(getArgs()).contains(key);
			return (fromId || EntityCaching.this.readsFields.computeIfAbsent(getOperation(),
					(first) -> differsFor(OBJENESIS.newInstance(getTarget().getClass()), key, result)))
					&& !isShared(key);
		}

		private boolean containsId(String text, IntPredicate notNextTo) {
			for (int at = text.indexOf(this.id); at >= 0 && at < text.length(); at = text.indexOf(this.id, at + 1)) {
				int end = at + this.id.length();
				if ((at == 0 || !notNextTo.test(text.charAt(at - 1)))
						&& (end == text.length() || !notNextTo.test(text.charAt(end)))) {
					return true;
				}
			}
			return false;
		}

		/** Whether a copy of the entity without its id has another key. */
		private boolean readsId(Object key, @Nullable Object result) {
			if (getTarget() instanceof Record) {
				return false;
			}
			Object copy = OBJENESIS.newInstance(getTarget().getClass());
			ReflectionUtils.doWithFields(copy.getClass(), (field) -> {
				Object value = field.get(getTarget());
				if (!(value instanceof EntityContext || isId(value))) {
					field.set(copy, value);
				}
			}, (field) -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
			return differsFor(copy, key, result);
		}

		private boolean differsFor(Object copy, Object key, @Nullable Object result) {
			try {
				return !key.equals(this.forTarget.apply(copy).declaredKey(result));
			}
			catch (RuntimeException ex) {
				// the key needs a field that the copy lacks
				return true;
			}
		}

		/** Whether two ids are known to produce the same keys. */
		private boolean isShared(Object key) {
			return !claim(key) || EntityCaching.this.shared.contains(getMethod());
		}

		/** Returns false if another id has recently produced this key. */
		private boolean claim(Object key) {
			Map<Object, String> ids = EntityCaching.this.idsByKey;
			if (ids.size() >= MAX_KEYS) {
				ids.clear();
			}
			if (!ids.computeIfAbsent(List.of(getCacheNames(), key), (first) -> this.id).equals(this.id)) {
				EntityCaching.this.shared.add(getMethod());
				return false;
			}
			return true;
		}

		private boolean isId(@Nullable Object value) {
			return (value instanceof String || value instanceof Number || value instanceof UUID)
					&& this.id.equals(value.toString());
		}

	}

}
