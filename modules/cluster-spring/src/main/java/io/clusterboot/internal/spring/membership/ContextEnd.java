package io.clusterboot.internal.spring.membership;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Tells a lifecycle bean whether its context can start again. A node that has left cannot
 * rejoin, so it remains a member while its context is only paused or stopped.
 */
public final class ContextEnd implements ApplicationListener<ContextRefreshedEvent>, Ordered {

	private final ConfigurableApplicationContext context;

	private volatile boolean refreshed;

	public ContextEnd(ConfigurableApplicationContext context) {
		this.context = context;
	}

	/** Call it when Spring has added the listener methods, which have the same order. */
	void listen() {
		this.context.addApplicationListener(this);
	}

	@Override
	public void onApplicationEvent(ContextRefreshedEvent event) {
		// Events of child contexts arrive here as well.
		if (event.getApplicationContext() == this.context) {
			this.refreshed = true;
		}
	}

	/** Whether beans stop because the context closes, or because it failed to start. */
	public boolean isFinal() {
		return !this.refreshed || this.context.isClosed();
	}

	/** Another listener may still fail the start. */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

}
