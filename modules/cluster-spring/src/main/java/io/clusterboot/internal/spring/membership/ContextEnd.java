package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Tells a lifecycle bean whether its context can start again. A node that has left cannot
 * rejoin, so it remains a member while its context is only paused or stopped.
 */
public final class ContextEnd implements ApplicationListener<ApplicationContextEvent>, Ordered {

	private final ConfigurableApplicationContext context;

	private final List<Runnable> beforeEnd = new CopyOnWriteArrayList<>();

	private volatile boolean refreshed;

	public ContextEnd(ConfigurableApplicationContext context) {
		this.context = context;
	}

	/** Call it when Spring has added the listener methods, which have the same order. */
	void listen() {
		this.context.addApplicationListener(this);
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		// Events of child contexts arrive here as well.
		if (event.getApplicationContext() == this.context) {
			if (event instanceof ContextRefreshedEvent) {
				this.refreshed = true;
			}
			else if (event instanceof ContextClosedEvent) {
				this.beforeEnd.forEach(Runnable::run);
			}
		}
	}

	/**
	 * Adds what must precede the final stop of all lifecycle beans. No phase does, as the
	 * order within the default one is arbitrary.
	 */
	public void beforeEnd(Runnable action) {
		this.beforeEnd.add(action);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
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
