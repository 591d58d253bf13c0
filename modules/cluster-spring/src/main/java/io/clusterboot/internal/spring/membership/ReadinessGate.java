package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;

/**
 * The availability of an application that becomes ready only when the cluster has no
 * objection. Once it has been ready, objections no longer count, so that replicas that
 * serve keep serving.
 */
public final class ReadinessGate extends ApplicationAvailabilityBean {

	private final List<Supplier<Optional<String>>> objections = new CopyOnWriteArrayList<>();

	private volatile boolean open;

	/** Adds a source of a reason not to become ready. It must not block. */
	public void add(Supplier<Optional<String>> objection) {
		this.objections.add(objection);
	}

	/** Returns why the application must not become ready. */
	public Optional<String> objection() {
		return this.open ? Optional.empty()
				: this.objections.stream().flatMap((source) -> source.get().stream()).findFirst();
	}

	@Override
	public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
		AvailabilityChangeEvent<S> event = super.getLastChangeEvent(type);
		if (event != null && event.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
			if (objection().isPresent()) {
				return new AvailabilityChangeEvent<>(this, type.cast(ReadinessState.REFUSING_TRAFFIC));
			}
			this.open = true;
		}
		return event;
	}

}
