package io.clusterboot.internal.spring.entities;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.entities.EntityMethod;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.spring.beans.PlacedWork;
import io.clusterboot.internal.spring.entities.EntityInterface.Operation;
import io.clusterboot.messaging.MessageNames;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * The types of entities that this member hosts. The bean exists only in an application
 * with a {@link ClusterEntity @ClusterEntity}.
 */
public final class HostedEntities implements SmartInitializingSingleton {

	private final List<EntityDefinition> declared;

	private final List<EntityDefinition> hosted = new ArrayList<>();

	private final List<String> typeNames;

	private final ConfigurableListableBeanFactory beans;

	private final EntityRuntime runtime;

	public HostedEntities(EntityGuard guard, EntityNode node, Codecs codecs, ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.runtime = node.runtime();
		this.declared = guard.definitions();
		List<EntityType> types = new ArrayList<>();
		for (EntityDefinition entity : this.declared) {
			EntityType type = read(entity, node.context, codecs, beans);
			String role = entity.role(beans);
			beans.getBeanProvider(PlacedWork.class).ifAvailable((checks) -> checks.addEntityType(type.name(), role));
			if (role.isEmpty() || node.hasRole(role)) {
				SecuredMethods.check(entity, node.context.hasSecurity(), beans);
				this.hosted.add(entity);
				types.add(type);
			}

		}
		this.typeNames = types.stream().map(EntityType::name).toList();
		if (types.size() > EntityType.MAX_TYPES) {
			throw new InvalidEntityException("A member can host up to " + EntityType.MAX_TYPES
					+ " types of entities, but this one has " + this.typeNames,
					"Combine some types, or spread them over members with different roles");
		}
		node.hostAtStart(types);
	}

	private EntityType read(EntityDefinition entity, CallerContext context, Codecs codecs,
			ConfigurableListableBeanFactory beans) {
		Class<?> type = entity.annotation().value();
		Map<String, EntityMethod> methods = new HashMap<>();
		for (Operation operation : EntityInterface.operations(type, codecs)) {
			operation.service().checkImplementation(entity.beanClass());
			operation.exceptions().check();
			methods.put(operation.name(), new HostedMethod(operation, context, this.runtime.notices()));
		}
		ActiveEntities active = beans.getBeanProvider(ActiveEntities.class).getIfAvailable();
		SingletonSupplier<EntityClass> shared = SingletonSupplier
			.of(() -> new EntityClass(entity, beans, this.runtime.notices()));
		return new EntityType(MessageNames.of(type), entity.idleTimeout(beans), entity.maxCallTime(beans),
				() -> shared.obtain().create(active),
				(instance) -> ((EntityBean) instance).destroy(entity.beanName(), beans), methods,
				entity.deadlines(beans));
	}

	@Override
	public void afterSingletonsInstantiated() {
		for (EntityDefinition entity : this.hosted) {
			entity.checkDependencies(this.beans);
			// The first calls would wait for the class of the proxy. With the name of the
			// bean, that class would hide the entity from a search by type.
			this.beans.getBeansOfType(AbstractAutoProxyCreator.class, false, false)
				.values()
				.forEach((proxies) -> proxies.determineBeanType(entity.beanClass(), ""));
		}
		EntityDefinition.checkUnnamedDeadlines(this.declared, this.beans);
	}

	/**
	 * Returns the names of the types whose role this member has, also before it starts.
	 */
	public List<String> typeNames() {
		return this.typeNames;
	}

	/** Returns the state of each type; empty until the member starts. */
	public List<EntityStatistics> statistics() {
		return this.runtime.statistics();
	}

}
