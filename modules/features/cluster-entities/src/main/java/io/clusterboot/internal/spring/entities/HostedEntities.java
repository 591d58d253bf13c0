package io.clusterboot.internal.spring.entities;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.internal.entities.EntityMethod;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.spring.beans.PlacedWork;
import io.clusterboot.internal.spring.entities.EntityInterface.Operation;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.spring.ClusterEntity;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.autoproxy.AbstractAutoProxyCreator;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.context.event.ContextStoppedEvent;
import org.springframework.util.function.SingletonSupplier;

/**
 * The types of entities that this member hosts. The bean exists only in an application
 * with a {@link ClusterEntity @ClusterEntity}.
 */
public final class HostedEntities implements SmartInitializingSingleton, ApplicationListener<ApplicationContextEvent> {

	private final List<EntityDefinition> declared;

	/** Their lists are missing until all beans exist. */
	private final Map<EntityDefinition, EntityType> hosted = new LinkedHashMap<>();

	private final EntityGuard guard;

	private final EntityNode node;

	private final List<String> typeNames;

	private final ConfigurableListableBeanFactory beans;

	private final EntityRuntime runtime;

	private @Nullable Rollbacks rollbacks;

	public HostedEntities(EntityGuard guard, EntityNode node, Codecs codecs, ConfigurableListableBeanFactory beans) {
		this.guard = guard;
		this.node = node;
		this.beans = beans;
		this.runtime = node.runtime();
		this.declared = guard.definitions();
		for (EntityDefinition entity : this.declared) {
			EntityType type = read(entity, node.context, codecs, beans);
			String role = entity.role(beans);
			beans.getBeanProvider(PlacedWork.class).ifAvailable((checks) -> checks.addEntityType(type.name(), role));
			if (role.isEmpty() || node.hasRole(role)) {
				SecuredMethods.check(entity, node.context.hasSecurity(), beans);
				this.hosted.put(entity, type);
				Offer offer = new Offer(Offer.Kind.ENTITY, type.name(), entity.beanClass().getName());
				beans.getBeanProvider(ClusterHolder.class)
					.ifAvailable((cluster) -> cluster.services().offers().add(offer));
			}

		}
		this.typeNames = this.hosted.values().stream().map(EntityType::name).toList();
		if (this.hosted.size() > EntityType.MAX_TYPES) {
			throw new InvalidEntityException("A member can host up to " + EntityType.MAX_TYPES
					+ " types of entities, but this one has " + this.typeNames,
					"Combine some types, or spread them over members with different roles");
		}
	}

	private EntityType read(EntityDefinition entity, CallerContext context, Codecs codecs,
			ConfigurableListableBeanFactory beans) {
		Map<String, EntityMethod> methods = new HashMap<>();
		for (Operation operation : entity.hasInterface()
				? EntityInterface.operations(entity.annotation().value(), codecs) : List.<Operation>of()) {
			operation.service().checkImplementation(entity.beanClass());
			operation.service()
				.exceptions()
				.uncreatable()
				.forEach((type) -> Loggers.ENTITIES.warn(
						"Callers of {} cannot catch {}, as they cannot create it. Declare a concrete exception with a constructor that takes the message",
						operation.method(), type.getName()));
			methods.put(operation.name(), new HostedMethod(operation, context, this.runtime.notices()));
		}
		ActiveEntities active = beans.getBeanProvider(ActiveEntities.class).getIfAvailable();
		SingletonSupplier<EntityClass> shared = SingletonSupplier.of(() -> new EntityClass(entity, beans,
				this.runtime.notices(), Transaction.SUPPORTED ? rollbacks() : null));
		return new EntityType(entity.typeName(), entity.idleTimeout(beans), entity.maxCallTime(beans),
				() -> shared.obtain().create(active),
				(instance) -> ((EntityBean) instance).destroy(entity.beanName(), beans), methods,
				entity.deadlines(beans), null);
	}

	private synchronized Rollbacks rollbacks() {
		if (this.rollbacks == null) {
			this.rollbacks = new Rollbacks(this.beans);
		}
		return this.rollbacks;
	}

	@Override
	public void afterSingletonsInstantiated() {
		List<EntityType> types = new ArrayList<>();
		this.hosted.forEach((entity, type) -> {
			entity.checkDependencies(this.beans);
			EntityType.Listing listing = entity.listing(this.beans, this.runtime.notices());
			if (listing != null && !listing.schedules().isEmpty()) {
				this.guard.checkScheduling(entity, this.beans);
			}
			types.add(type.with(listing));
			// The first calls would wait for the class of the proxy. With the name of the
			// bean, that class would hide the entity from a search by type.
			this.beans.getBeansOfType(AbstractAutoProxyCreator.class, false, false)
				.values()
				.forEach((proxies) -> proxies.determineBeanType(entity.beanClass(), ""));
		});
		EntityDefinition.checkUnnamed(this.declared, this.beans);
		this.node.hostAtStart(types);
	}

	/**
	 * Like jobs, entities that are always on do not run in a paused or stopped context.
	 */
	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		if ((event instanceof ContextStoppedEvent || event instanceof ContextStartedEvent)
				&& event.getApplicationContext().getAutowireCapableBeanFactory().equals(this.beans)) {
			this.runtime.setPaused(event instanceof ContextStoppedEvent);
		}
	}

	/** Whether a type has entities that are always on. */
	public boolean isAlwaysOn(String type) {
		return this.hosted.keySet()
			.stream()
			.anyMatch((entity) -> entity.typeName().equals(type) && !entity.annotation().ids().isEmpty());
	}

	/** Whether a type has a method with {@code @Scheduled}. */
	public boolean isScheduled(String type) {
		return this.hosted.keySet()
			.stream()
			.anyMatch((entity) -> entity.typeName().equals(type)
					&& !ScheduledMethod.methodsOf(entity.beanClass()).isEmpty());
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
