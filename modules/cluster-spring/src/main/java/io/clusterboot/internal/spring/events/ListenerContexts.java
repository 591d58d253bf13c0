package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.AbstractApplicationEventMulticaster;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.util.ReflectionUtils;

/**
 * The application contexts of this member whose listeners receive the events of other
 * members. Each event goes to the multicaster of each context, because a context would
 * also pass it to its parent, once for each child.
 */
final class ListenerContexts implements TopicListener<Object> {

	private static final String MULTICASTER = AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

	private final List<Target> targets = new CopyOnWriteArrayList<>();

	/** A parent that has not started, or has closed, has none. */
	static boolean hasMulticaster(ApplicationContext context) {
		return context instanceof AbstractApplicationContext known && known.isActive()
				&& known.containsLocalBean(MULTICASTER);
	}

	/** Fails if an event could not reach the listeners, before the first one is lost. */
	static void requireAccessToMulticasters() {
		List.of(SpringInternal.TASK_EXECUTOR, SpringInternal.ERROR_HANDLER, SpringInternal.INVOKE_LISTENER,
				SpringInternal.LISTENERS)
			.forEach(SpringInternal::require);
	}

	void add(ApplicationContext context) {
		remove(context);
		this.targets.add(new Target(context, context.getBean(MULTICASTER, ApplicationEventMulticaster.class)));
	}

	void remove(ApplicationContext context) {
		this.targets.removeIf((target) -> target.context() == context);
	}

	/** Returns whether the publishers of a context do not see what a listener throws. */
	static boolean hasErrorHandler(ConfigurableApplicationContext context) {
		return context.getBeanFactory().getSingleton(MULTICASTER) instanceof SimpleApplicationEventMulticaster simple
				&& SpringInternal.ERROR_HANDLER.get(simple) != null;
	}

	/** Calls all listeners, and then throws what they threw, for the topic to report. */
	@Override
	public void onMessage(Object payload) {
		List<Throwable> failures = new ArrayList<>();
		for (Target target : this.targets) {
			attempt(() -> multicast(new ReceivedEvent<>(target.context(), payload), target.multicaster(), failures),
					failures);
		}
		if (!failures.isEmpty()) {
			Throwable first = failures.get(0);
			failures.stream().filter((failure) -> failure != first).forEach(first::addSuppressed);
			ReflectionUtils.rethrowRuntimeException(first);
		}
	}

	@Override
	public void onGap(TopicGapEvent gap) {
		onMessage(gap);
	}

	/**
	 * Takes the place of the loop of a synchronous multicaster. That loop stops at the
	 * first listener that fails, and the one of Spring Modulith would store the event in
	 * its outbox once more for each member.
	 */
	private static void multicast(ReceivedEvent<?> event, ApplicationEventMulticaster multicaster,
			List<Throwable> failures) {
		ResolvableType type = event.getResolvableType();
		if (!isSynchronous(multicaster)) {
			multicaster.multicastEvent(event, type);
			return;
		}
		for (Object listener : (Collection<?>) Objects
			.requireNonNull(SpringInternal.LISTENERS.get(multicaster, event, type))) {
			attempt(() -> invoke(multicaster, listener, event), failures);
		}
	}

	private static boolean isSynchronous(ApplicationEventMulticaster multicaster) {
		return (multicaster instanceof SimpleApplicationEventMulticaster)
				? SpringInternal.TASK_EXECUTOR.get(multicaster) == null
				: multicaster instanceof AbstractApplicationEventMulticaster;
	}

	@SuppressWarnings("unchecked")
	private static void invoke(ApplicationEventMulticaster multicaster, Object listener, ApplicationEvent event) {
		if (multicaster instanceof SimpleApplicationEventMulticaster) {
			SpringInternal.INVOKE_LISTENER.get(multicaster, listener, event);
		}
		else {
			((ApplicationListener<ApplicationEvent>) listener).onApplicationEvent(event);
		}
	}

	private static void attempt(Runnable call, List<Throwable> failures) {
		try {
			call.run();
		}
		catch (RuntimeException | Error ex) {
			failures.add(ex);
		}
	}

	private record Target(ApplicationContext context, ApplicationEventMulticaster multicaster) {
	}

	/**
	 * An event from another member, which is not sent again. A mark on the thread would
	 * also hold back the events that its listeners publish.
	 */
	@SuppressWarnings("serial")
	static final class ReceivedEvent<T> extends PayloadApplicationEvent<T> {

		/** Spring would resolve the generics of each event anew, for each listener. */
		private static final ClassValue<ResolvableType> TYPES = new ClassValue<>() {
			@Override
			protected ResolvableType computeValue(Class<?> payload) {
				return ResolvableType.forClassWithGenerics(PayloadApplicationEvent.class, payload);
			}
		};

		ReceivedEvent(ApplicationContext source, T payload) {
			super(source, payload);
		}

		@Override
		public ResolvableType getResolvableType() {
			return (getPayload() instanceof ResolvableTypeProvider) ? super.getResolvableType()
					: TYPES.get(getPayload().getClass());
		}

	}

}
