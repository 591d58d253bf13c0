package io.clusterboot.internal.spring.integration;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.ownership.Ownership;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.util.StringUtils;

/**
 * Finds the roles of Spring Integration, and keeps the context from running their
 * endpoints. There are none if the application elects leaders in another way.
 */
public final class OwnedRoles implements ApplicationListener<ContextStartedEvent> {

	/** Not the timeout of a shutdown, because that may be zero. */
	public static final Duration START_TIMEOUT = Duration.ofSeconds(30);

	private static final int MAX_CODE_LENGTH = 255;

	private final ConfigurableApplicationContext context;

	private final Ownership ownership;

	private final Duration timeout;

	private final Duration startTimeout;

	private final Map<String, OwnedRole> roles = new LinkedHashMap<>();

	/**
	 * Creates the roles of a context.
	 * @param context has the endpoints, and receives the events
	 * @param ownership moves a role that yields
	 * @param timeout how long running work may delay a hand-over before it is interrupted
	 * @param startTimeout how long to wait for components that start on another thread
	 */
	public OwnedRoles(ConfigurableApplicationContext context, Ownership ownership, Duration timeout,
			Duration startTimeout) {
		this.context = context;
		this.ownership = ownership;
		this.timeout = timeout;
		this.startTimeout = startTimeout;
	}

	/** Returns a bean that guards the endpoints before the context starts them. */
	public SmartLifecycle guard() {
		return new FirstPhaseAction(true, this::guardRoles);
	}

	/**
	 * Returns a bean that fails {@code context.start()} if this would run an endpoint on
	 * each member. That method ignores {@code autoStartup}.
	 */
	public SmartLifecycle explicitStartCheck() {
		return new FirstPhaseAction(false, this::checkExplicitStart);
	}

	private synchronized void guardRoles() {
		// Spring Integration defines the controller after the conditions were evaluated.
		SmartLifecycleRoleController controller = this.context.getBeanProvider(SmartLifecycleRoleController.class)
			.getIfAvailable();
		if (controller == null) {
			return;
		}
		List<String> initiators = LeaderInitiators.in(this.context);
		if (!initiators.isEmpty()) {
			if (!controller.getRoles().isEmpty()) {
				Loggers.OWNERSHIP.info("The roles of Spring Integration are left to the beans {}", initiators);
			}
			return;
		}
		new RoleAnnotations(this.context, controller).check();
		for (String name : controller.getRoles()) {
			OwnedRole role = this.roles.computeIfAbsent(name, (key) -> create(name, controller));
			role.guard();
			// Consumers without an output channel start in the first phase too.
			role.stopUnlessOwned();
		}
	}

	private OwnedRole create(String name, SmartLifecycleRoleController controller) {
		RoleEndpoints endpoints = new RoleEndpoints(name, controller, this.context);
		RoleStart start = new RoleStart(name, endpoints, this.context, this.startTimeout);
		this.context.addApplicationListener(start);
		OwnedRole role = new OwnedRole(name, endpoints, start, this.context, this.ownership, this.timeout);
		// another application with other endpoints in this role would never run them
		String code = StringUtils.truncate(String.join(", ", new TreeSet<>(endpoints.names())), MAX_CODE_LENGTH);
		this.context.getBeanProvider(ClusterHolder.class)
			.ifAvailable((node) -> node.services().offers().add(new Offer(Offer.Kind.JOB, role.key(), code)));
		return role;
	}

	private synchronized void checkExplicitStart() {
		guardRoles();
		this.roles.values().forEach(OwnedRole::checkExplicitStart);
	}

	/** Stops the pollers that {@code context.start()} has started. None has polled. */
	@Override
	public synchronized void onApplicationEvent(ContextStartedEvent event) {
		this.roles.values().forEach(OwnedRole::stopUnlessOwned);
	}

	synchronized List<OwnedRole> all() {
		return List.copyOf(this.roles.values());
	}

}
