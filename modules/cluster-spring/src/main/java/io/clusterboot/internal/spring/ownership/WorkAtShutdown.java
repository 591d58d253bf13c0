package io.clusterboot.internal.spring.ownership;

import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.spring.beans.AfterRequests;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Moves the work that has a successor as soon as the context closes, and ends the work
 * that has stayed when the web server has finished its requests.
 */
public final class WorkAtShutdown extends AfterRequests implements ApplicationListener<ContextClosedEvent>, Ordered {

	private final OwnershipServices services;

	private final Singletons singletons;

	private final ConfigurableApplicationContext context;

	public WorkAtShutdown(OwnershipServices services, Singletons singletons, ConfigurableApplicationContext context) {
		super(services::endStayingWork);
		this.services = services;
		this.singletons = singletons;
		this.context = context;
	}

	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		// events of child contexts arrive here as well
		if (this.context.equals(event.getApplicationContext())) {
			Reach reach = new Reach(this.context.getBeanFactory(), this.singletons.ownedBeans());
			this.services
				.offerWork((key) -> this.singletons.beansOf(key).map(reach::covers).orElseGet(reach::coversAllBeans));
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * Follows the shutdown delay. It precedes the other listeners, which may take long,
	 * and among which Spring's scheduler stops.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
	}

}
