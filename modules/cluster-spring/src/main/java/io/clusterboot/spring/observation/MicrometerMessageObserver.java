package io.clusterboot.spring.observation;

import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.clusterboot.internal.messaging.FollowUp;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import io.clusterboot.messaging.MessageObserver;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

/**
 * {@link MessageObserver} that creates an {@link Observation} for each message and
 * propagates the trace in the message's headers. A stream gets one observation for the
 * call that opens it, and a second observation if the stream fails.
 */
public class MicrometerMessageObserver implements MessageObserver {

	private static final ClusterSendObservationConvention DEFAULT_SEND_CONVENTION = new DefaultClusterSendObservationConvention();

	private static final ClusterSendObservationConvention DEFAULT_ASK_CONVENTION = new DefaultClusterSendObservationConvention(
			"clusterboot.message.ask");

	private static final ClusterHandleObservationConvention DEFAULT_HANDLE_CONVENTION = new DefaultClusterHandleObservationConvention();

	private final ObservationRegistry registry;

	private final @Nullable ClusterSendObservationConvention sendConvention;

	private final @Nullable ClusterHandleObservationConvention handleConvention;

	/**
	 * Create an observer.
	 * @param registry the registry for the observations
	 * @param sendConvention the convention for messages that are sent; null for the
	 * default
	 * @param handleConvention the convention for messages that are handled; null for the
	 * default
	 */
	public MicrometerMessageObserver(ObservationRegistry registry,
			@Nullable ClusterSendObservationConvention sendConvention,
			@Nullable ClusterHandleObservationConvention handleConvention) {
		this.registry = registry;
		this.sendConvention = sendConvention;
		this.handleConvention = handleConvention;
	}

	@Override
	public Sending sending(OutgoingMessage message) {
		return FollowUp.isMarked(message.headers()) ? new FollowUpSending(message) : observe(message);
	}

	private Sending observe(OutgoingMessage message) {
		ClusterSendContext context = new SortedKeyValues.SendContext(message);
		Observation observation = message.ask()
				? ClusterMessageObservation.ASK.start(this.sendConvention, DEFAULT_ASK_CONVENTION, () -> context,
						this.registry)
				: ClusterMessageObservation.SEND.start(this.sendConvention, DEFAULT_SEND_CONVENTION, () -> context,
						this.registry);
		return new ObservedSending(message, context, observation);
	}

	@Override
	public @Nullable Object handling(IncomingMessage message, MessageHandler handler) throws Exception {
		if (FollowUp.isMarked(message.headers())) {
			return handler.handle(message);
		}
		Observation observation = ClusterMessageObservation.HANDLE.start(this.handleConvention,
				DEFAULT_HANDLE_CONVENTION, () -> new SortedKeyValues.HandleContext(message), this.registry);
		Object result;
		try (Observation.Scope scope = observation.openScope()) {
			result = handler.handle(message);
		}
		catch (Exception | Error ex) {
			observation.error(ex);
			observation.stop();
			throw ex;
		}
		if (result instanceof CompletionStage<?> stage) {
			return stage.whenComplete((value, failure) -> stop(observation, failure));
		}
		observation.stop();
		return result;
	}

	@Override
	public Trace currentTrace() {
		Observation current = this.registry.getCurrentObservation();
		return (current != null) ? new ObservedTrace(current) : Trace.NONE;
	}

	private static void stop(Observation observation, @Nullable Throwable failure) {
		if (failure != null) {
			observation.error((failure instanceof CompletionException && failure.getCause() != null)
					? failure.getCause() : failure);
		}
		observation.stop();
	}

	/** {@link Observation#scoped} would record a failure of the work as its error. */
	private record ObservedTrace(Observation observation) implements Trace {

		@Override
		public <T> T call(Supplier<T> work) {
			try (Observation.Scope scope = this.observation.openScope()) {
				return work.get();
			}
		}

	}

	/** Records only a failure, in the trace of the call. */
	private final class FollowUpSending implements Sending {

		private final OutgoingMessage message;

		private final Trace trace = currentTrace();

		FollowUpSending(OutgoingMessage message) {
			this.message = message;
		}

		@Override
		public Map<String, String> headers() {
			return this.message.headers();
		}

		@Override
		public void ended(@Nullable RuntimeException failure) {
			if (failure != null) {
				this.trace.run(() -> observe(this.message).ended(failure));
			}
		}

	}

	private record ObservedSending(OutgoingMessage message, ClusterSendContext context,
			Observation observation) implements Sending {

		@Override
		public Map<String, String> headers() {
			Map<String, String> carrier = this.context.getCarrier();
			return (carrier != null) ? carrier : this.message.headers();
		}

		@Override
		public void ended(@Nullable RuntimeException failure) {
			stop(this.observation, failure);
		}

	}

}
