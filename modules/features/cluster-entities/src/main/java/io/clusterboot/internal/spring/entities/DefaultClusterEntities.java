package io.clusterboot.internal.spring.entities;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.entities.EntityInterface.Operation;
import io.clusterboot.internal.spring.messaging.Invocation;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/** Creates references as plain JDK proxies. It reads each interface once. */
public final class DefaultClusterEntities implements ClusterEntities {

	private static final Object[] NO_ARGUMENTS = {};

	private final Map<Class<?>, CalledType> types = new ConcurrentHashMap<>();

	private final EntityNode node;

	private final Codecs codecs;

	public DefaultClusterEntities(EntityNode node, Codecs codecs) {
		this.node = node;
		this.codecs = codecs;
	}

	@Override
	public <T> T get(Class<T> type, String id) {
		Assert.notNull(type, "'type' must not be null");
		Assert.notNull(id, "'id' must not be null");
		CalledType called = this.types.get(type);
		if (called == null) {
			called = this.types.computeIfAbsent(type, this::read);
		}
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				new Reference(new EntityKey(called.name(), id), called)));
	}

	@Override
	public void refresh(Class<?> type) {
		Assert.notNull(type, "'type' must not be null");
		ClusterEntity entity = EntityGuard.annotationOf(type);
		Assert.isTrue((entity != null) ? !entity.ids().isEmpty() : EntityInterface.canBeProxied(type),
				() -> type.getName() + " is neither a @ClusterEntity with 'ids', nor the interface of one");
		String name = MessageNames.of((entity != null) ? EntityDefinition.typeOf(type, entity) : type);
		EntityRuntime runtime = this.node.runtime();
		Transaction transaction = Transaction.current();
		if (transaction == null) {
			runtime.refresh(name);
			return;
		}
		// a needless query after a rollback does no harm
		transaction.join(Transaction.Stage.ENTITIES, List.of(this, name), () -> (outcome) -> runtime.refresh(name));
	}

	private CalledType read(Class<?> type) {
		EntityInterface.check(type);
		Map<Method, CalledMethod> methods = new HashMap<>();
		for (Operation operation : EntityInterface.operations(type, this.codecs)) {
			operation.service().checkClient();
			CalledMethod called = new CalledMethod(operation, operation.service(), this.node);
			// a proxy may pass any declaration of a method that is inherited twice
			ReflectionUtils.doWithMethods(type, (method) -> methods.put(method, called),
					(method) -> method.getName().equals(operation.method().getName())
							&& Arrays.equals(method.getParameterTypes(), operation.method().getParameterTypes()));
		}
		return new CalledType(MessageNames.of(type), methods);
	}

	private record CalledType(String name, Map<Method, CalledMethod> methods) {
	}

	private record Reference(EntityKey entity, CalledType type) implements InvocationHandler {

		@Override
		public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] passed)
				throws Throwable {
			@Nullable Object[] arguments = (passed != null) ? passed : NO_ARGUMENTS;
			if (method.getDeclaringClass() == Object.class) {
				return switch (method.getName()) {
					case "equals" -> isSameEntity(proxy, arguments[0]);
					case "hashCode" -> this.entity.hashCode();
					default -> Printable.of(this.entity.toString());
				};
			}
			return method.isDefault() ? Invocation.ofDefault(method, proxy).invoke(arguments)
					: Objects.requireNonNull(this.type.methods().get(method)).invoke(this.entity, arguments);
		}

		private boolean isSameEntity(Object proxy, @Nullable Object other) {
			return other != null && other.getClass() == proxy.getClass()
					&& Proxy.getInvocationHandler(other) instanceof Reference reference
					&& reference.entity.equals(this.entity);
		}

	}

}
