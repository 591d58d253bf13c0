package io.clusterboot.internal.spring.integration;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import org.aopalliance.aop.Advice;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.integration.channel.AbstractExecutorChannel;
import org.springframework.integration.channel.PublishSubscribeChannel;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.endpoint.AbstractPollingEndpoint;
import org.springframework.integration.endpoint.EventDrivenConsumer;
import org.springframework.integration.endpoint.IntegrationConsumer;
import org.springframework.integration.support.SmartLifecycleRoleController;

/**
 * The components that Spring Integration has in one role: its endpoints, and other
 * lifecycle beans that the application has added.
 */
record RoleEndpoints(String role, SmartLifecycleRoleController controller, ListableBeanFactory beans) {

	/**
	 * Keeps the context from starting the endpoints, and intercepts their polls. Calling
	 * it again adds nothing twice.
	 * @param polls surrounds each poll, with the handling of its message
	 */
	void guard(Advice polls) {
		for (AbstractEndpoint endpoint : endpoints()) {
			endpoint.setAutoStartup(false);
			if (endpoint instanceof AbstractPollingEndpoint poller) {
				advise(poller, polls);
			}
		}
	}

	/** The advice comes first, so that it also surrounds the commit of a transaction. */
	private static void advise(AbstractPollingEndpoint poller, Advice first) {
		List<Advice> chain = new ArrayList<>(List.of(first));
		if (SpringInternal.POLLER_ADVICE.get(poller) instanceof Collection<?> present) {
			present.stream().map(Advice.class::cast).filter((advice) -> !advice.equals(first)).forEach(chain::add);
		}
		poller.setAdviceChain(chain);
	}

	/**
	 * Returns the channels that call a consumer on another thread. On any other, a
	 * message is part of the work of its sender.
	 */
	List<AbstractExecutorChannel> executorChannels() {
		List<AbstractExecutorChannel> channels = new ArrayList<>();
		for (AbstractEndpoint endpoint : endpoints()) {
			if (endpoint instanceof EventDrivenConsumer consumer
					&& consumer.getInputChannel() instanceof AbstractExecutorChannel channel && hasExecutor(channel)) {
				channels.add(channel);
			}
		}
		return channels;
	}

	private static boolean hasExecutor(AbstractExecutorChannel channel) {
		return !(channel instanceof PublishSubscribeChannel) || SpringInternal.CHANNEL_EXECUTOR.get(channel) != null;
	}

	/** Returns the names of the components that do their work without polls. */
	Set<String> withoutPolls() {
		Set<String> names = new HashSet<>(names());
		endpoints().stream()
			.filter(AbstractPollingEndpoint.class::isInstance)
			.forEach((poller) -> names.remove(poller.getComponentName()));
		return names;
	}

	/** Returns the names of the components that run. */
	Set<String> running() {
		Set<String> names = new HashSet<>();
		this.controller.getEndpointsRunningStatus(this.role).forEach((name, running) -> {
			if (running) {
				names.add(name);
			}
		});
		return names;
	}

	/**
	 * Starts the endpoints that do not run, but no other components. Unlike the
	 * controller, it throws what an endpoint throws.
	 * @return the names of all endpoints
	 */
	Set<String> startEndpoints() {
		Set<String> names = new HashSet<>();
		for (AbstractEndpoint endpoint : endpoints().stream()
			.sorted(Comparator.comparingInt(AbstractEndpoint::getPhase))
			.toList()) {
			endpoint.start();
			if (!endpoint.isRunning() && endpoint.isActive()) {
				throw new IllegalStateException("'" + endpoint.getComponentName() + "' of the role '" + this.role
						+ "' ignores start(), because an earlier start has ended with an Error");
			}
			names.add(endpoint.getComponentName());
		}
		return names;
	}

	/** Stops the adapters and gateways that receive messages without polls. */
	void stopMessageDriven() {
		endpoints().stream()
			.filter((endpoint) -> !(endpoint instanceof AbstractPollingEndpoint
					|| endpoint instanceof IntegrationConsumer))
			.forEach(AbstractEndpoint::stop);
	}

	/** Stops the endpoints, but no other components. */
	void stopEndpoints() {
		endpoints().forEach(AbstractEndpoint::stop);
	}

	void stopAll() {
		if (!this.controller.noEndpointsRunning(this.role)) {
			this.controller.stopLifecyclesInRole(this.role);
		}
	}

	/** The controller reveals only the names of its components. */
	private List<AbstractEndpoint> endpoints() {
		Set<String> names = names();
		return this.beans.getBeansOfType(AbstractEndpoint.class, false, true)
			.values()
			.stream()
			.filter((endpoint) -> names.contains(endpoint.getComponentName()))
			.toList();
	}

	Set<String> names() {
		return this.controller.getEndpointsRunningStatus(this.role).keySet();
	}

}
