package io.clusterboot.internal.spring.ownership;

import io.clusterboot.internal.ownership.NodeStart;

import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Lets locks wait for the first leader until the application has started. Spring Boot
 * accepts traffic after all runners and all listeners for the
 * {@code ApplicationReadyEvent}. The start of any other context ends with its refresh.
 */
public final class ApplicationStartListener implements SmartApplicationListener {

	private final NodeStart start;

	private final ApplicationContext context;

	public ApplicationStartListener(NodeStart start, ApplicationContext context) {
		this.start = start;
		this.context = context;
		start.onApplicationStarting();
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return AvailabilityChangeEvent.class.isAssignableFrom(type)
				|| ContextRefreshedEvent.class.isAssignableFrom(type);
	}

	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		// events of child contexts arrive here as well
		if (event.getSource() == this.context && endsStart(event)) {
			this.start.onApplicationReady();
		}
	}

	private boolean endsStart(ApplicationEvent event) {
		if (event instanceof AvailabilityChangeEvent<?> change) {
			return change.getState() == ReadinessState.ACCEPTING_TRAFFIC;
		}
		// only a SpringApplication registers its arguments
		return this.context.getBeanNamesForType(ApplicationArguments.class, false, false).length == 0;
	}

}
