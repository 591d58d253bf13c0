package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.internal.health.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps the {@link LivenessState} broken while the node has a problem that a restart
 * repairs. It does not repair a state that the application has broken.
 */
public final class LivenessReporter implements Consumer<List<Problem>> {

	private final ConfigurableApplicationContext context;

	private final @Nullable ApplicationAvailability availability;

	/** Whether this reporter has ever broken the state. */
	private boolean broken;

	public LivenessReporter(ConfigurableApplicationContext context) {
		this.context = context;
		this.availability = context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
	}

	@Override
	public void accept(List<Problem> problems) {
		if (problems.isEmpty() && !this.broken) {
			return;
		}
		AvailabilityChangeEvent<LivenessState> last = (this.availability != null)
				? this.availability.getLastChangeEvent(LivenessState.class) : null;
		// the state is broken anyway until the application has started
		if (last == null || this.context.isClosed()) {
			return;
		}
		boolean fatal = problems.stream().anyMatch((problem) -> problem.type().fatal());
		if (fatal && last.getState() == LivenessState.CORRECT) {
			this.broken = true;
			AvailabilityChangeEvent.publish(this.context, this, LivenessState.BROKEN);
		}
		else if (!fatal && last.getState() == LivenessState.BROKEN && equals(last.getSource())) {
			AvailabilityChangeEvent.publish(this.context, this, LivenessState.CORRECT);
		}
	}

}
