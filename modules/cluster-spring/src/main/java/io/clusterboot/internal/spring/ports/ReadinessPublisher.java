package io.clusterboot.internal.spring.ports;

import java.util.Map;
import java.util.function.BooleanSupplier;

import io.clusterboot.Cluster;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.Timer;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;

/**
 * Tells the other members whether the servers of this node may get calls. They may while
 * the application accepts traffic, unless an operator has taken it out of service. The
 * node joins with that entry, so no member finds its ports too early.
 */
public final class ReadinessPublisher
		implements ApplicationListener<AvailabilityChangeEvent<?>>, Ordered, AutoCloseable {

	/** The cluster's objections end without an event. */
	private static final long POLL_MS = 100;

	private final Cluster cluster;

	private final Timer timer;

	private final Alarm alarm;

	private final BooleanSupplier objects;

	private final ApplicationContext own;

	private ApplicationContext context;

	private Phase phase;

	private boolean inService = true;

	/** A member without the entry is ready. */
	private boolean published = true;

	/**
	 * Creates a publisher.
	 * @param timer closed with the publisher
	 * @param objects whether the cluster keeps a starting application from becoming ready
	 */
	public ReadinessPublisher(Cluster cluster, Timer timer, ApplicationContext context, BooleanSupplier objects) {
		this.cluster = cluster;
		this.timer = timer;
		this.alarm = new Alarm(timer, this::update);
		this.objects = objects;
		this.own = context;
		this.context = context;
		this.phase = firstPhaseOf(context);
		update();
	}

	/**
	 * Only a {@code SpringApplication} reports its readiness, and only it registers
	 * arguments. The servers of any other context are ready when they listen.
	 */
	private static Phase firstPhaseOf(ApplicationContext context) {
		return (context.getBeanNamesForType(ApplicationArguments.class, false, false).length > 0) ? Phase.REFUSING
				: Phase.SERVING;
	}

	/** Follows the first child with a web server, if the context of the node has none. */
	public synchronized void follow(ApplicationContext context) {
		if (this.context == this.own && context != this.own) {
			this.context = context;
			this.phase = firstPhaseOf(context);
			update();
		}
	}

	@Override
	public synchronized void onApplicationEvent(AvailabilityChangeEvent<?> event) {
		boolean ofOtherContext = event.getSource() instanceof ApplicationContext source && source != this.context;
		if (event.getState() instanceof ReadinessState state && !ofOtherContext) {
			this.phase = (state == ReadinessState.ACCEPTING_TRAFFIC) ? Phase.ACCEPTING : Phase.REFUSING;
			update();
		}
	}

	/** Takes the servers out of service or back, whatever the readiness is. */
	public synchronized void setInService(boolean inService) {
		this.inService = inService;
		update();
	}

	public synchronized boolean isInService() {
		return this.inService;
	}

	/** Returns whether the servers may get calls. */
	public synchronized boolean isReady() {
		update();
		return this.published;
	}

	private synchronized void update() {
		if (this.phase == Phase.ACCEPTING) {
			if (this.objects.getAsBoolean()) {
				this.alarm.setFor(Timer.now() + POLL_MS);
			}
			else {
				this.phase = Phase.SERVING;
			}
		}
		boolean ready = this.phase == Phase.SERVING && this.inService;
		if (ready != this.published) {
			this.published = ready;
			PortPublisher.put(this.cluster, Map.of(ServerKind.READY_KEY, String.valueOf(ready)));
		}
	}

	/** A later listener may publish another state, which must arrive here last. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void close() {
		this.timer.close();
	}

	private enum Phase {

		/** The application still starts, or refuses traffic. */
		REFUSING,

		/** The application accepts traffic, but the cluster still objects. */
		ACCEPTING,

		SERVING

	}

}
