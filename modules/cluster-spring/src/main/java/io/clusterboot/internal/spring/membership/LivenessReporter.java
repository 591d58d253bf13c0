package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.internal.health.ListenerCalls;
import io.clusterboot.internal.health.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps the {@link LivenessState} broken while the node has a problem that a restart
 * repairs. It does not repair a state that the application has broken. Its listeners may
 * block, so the thread of the watchdog does not call them.
 */
public final class LivenessReporter implements Consumer<List<Problem>> {

	private final ConfigurableApplicationContext context;

	private final @Nullable ApplicationAvailability availability;

	private final BackgroundTask publishing;

	private volatile boolean fatal;

	/** Whether the node has ever had such a problem. */
	private boolean broken;

	public LivenessReporter(ConfigurableApplicationContext context, ListenerCalls calls) {
		this.publishing = new BackgroundTask("cluster-liveness",
				() -> calls.run(AvailabilityChangeEvent.class, this::publish));
		this.context = context;
		this.availability = context.getBeanProvider(ApplicationAvailability.class).getIfUnique();
	}

	@Override
	public void accept(List<Problem> problems) {
		if (problems.isEmpty() && !this.broken) {
			return;
		}
		this.fatal = problems.stream().anyMatch((problem) -> problem.type().fatal());
		this.broken |= this.fatal;
		if (dueState() != null) {
			this.publishing.request();
		}
	}

	private void publish() {
		LivenessState due = dueState();
		if (due != null) {
			AvailabilityChangeEvent.publish(this.context, this, due);
		}
	}

	/** Returns null if the state is right. */
	private @Nullable LivenessState dueState() {
		AvailabilityChangeEvent<LivenessState> last = (this.availability != null)
				? this.availability.getLastChangeEvent(LivenessState.class) : null;
		// the state is broken anyway until the application has started
		if (last == null || this.context.isClosed()) {
			return null;
		}
		if (last.getState() == LivenessState.CORRECT) {
			return this.fatal ? LivenessState.BROKEN : null;
		}
		return (!this.fatal && equals(last.getSource())) ? LivenessState.CORRECT : null;
	}

}
