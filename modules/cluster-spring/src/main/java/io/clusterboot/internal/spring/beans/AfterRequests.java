package io.clusterboot.internal.spring.beans;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * Runs an action when the web server has finished its requests. Work without a successor
 * ends then, as a request may wait for it.
 */
public class AfterRequests implements SmartLifecycle {

	private static final int WEB_SERVER_PHASE = WebServerApplicationContext.GRACEFUL_SHUTDOWN_PHASE;

	private static final int PHASE = WEB_SERVER_PHASE - 1;

	private final Runnable action;

	private volatile boolean running;

	/**
	 * Creates the step.
	 * @param action also runs when the context only stops, and must have no effect then
	 */
	public AfterRequests(Runnable action) {
		this.action = action;
	}

	@Override
	public void start() {
		this.running = true;
	}

	/** The bean still runs, so Spring stops it again when a paused context closes. */
	@Override
	public void stop() {
		this.action.run();
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	/**
	 * Tells which work can last until this step. None can without a running web server,
	 * and none that depends on a lifecycle bean that Spring stops earlier.
	 */
	public static final class Reach {

		private final ConfigurableListableBeanFactory beans;

		private final Set<String> webServers = new HashSet<>();

		private final Set<String> stoppedEarlier = new HashSet<>();

		/**
		 * Reads the phases. Call it when the context closes.
		 * @param unmanaged the lifecycle beans that Spring does not stop
		 */
		public Reach(ConfigurableListableBeanFactory beans, Set<String> unmanaged) {
			this.beans = beans;
			for (String found : beans.getBeanNamesForType(Lifecycle.class, false, false)) {
				String name = BeanFactoryUtils.transformedBeanName(found);
				if (!unmanaged.contains(name) && !isOfClusterBoot(name) && beans.containsSingleton(name)
						&& beans.getBean(found) instanceof Lifecycle bean && bean instanceof Phased phased
						&& phased.getPhase() >= PHASE) {
					this.stoppedEarlier.add(name);
					if (phased.getPhase() == WEB_SERVER_PHASE && bean.isRunning()) {
						this.webServers.add(name);
					}
				}
			}
		}

		private boolean isOfClusterBoot(String name) {
			String factory = this.beans.containsBeanDefinition(name)
					? this.beans.getBeanDefinition(name).getFactoryBeanName() : null;
			return factory != null && factory.startsWith("io.clusterboot.spring.autoconfigure.");
		}

		/** Whether work that may use any bean can last. */
		public boolean coversAllBeans() {
			return !this.webServers.isEmpty() && this.webServers.equals(this.stoppedEarlier);
		}

		/** Whether the work of some beans can last. */
		public boolean covers(Collection<String> names) {
			Set<String> used = new HashSet<>(names);
			Deque<String> open = new ArrayDeque<>(used);
			while (!open.isEmpty()) {
				Stream.of(this.beans.getDependenciesForBean(open.pop())).filter(used::add).forEach(open::push);
			}
			return !this.webServers.isEmpty() && used.stream().noneMatch(this.stoppedEarlier::contains);
		}

	}

}
