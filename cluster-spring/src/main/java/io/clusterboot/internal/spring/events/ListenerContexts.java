package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;

import org.springframework.context.ApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.ResolvableType;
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

	void add(ApplicationContext context) {
		remove(context);
		this.targets.add(new Target(context, context.getBean(MULTICASTER, ApplicationEventMulticaster.class)));
	}

	void remove(ApplicationContext context) {
		this.targets.removeIf((target) -> target.context() == context);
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
	 * The plain multicaster stops at the first listener that fails, so this takes the
	 * place of its loop. Any other multicaster decides for itself.
	 */
	private static void multicast(ReceivedEvent<?> event, ApplicationEventMulticaster multicaster,
			List<Throwable> failures) {
		ResolvableType type = event.getResolvableType();
		if (multicaster.getClass() != SimpleApplicationEventMulticaster.class
				|| SpringMethod.TASK_EXECUTOR.invokeNullable(multicaster) != null) {
			multicaster.multicastEvent(event, type);
			return;
		}
		for (Object listener : (Collection<?>) SpringMethod.LISTENERS.invoke(multicaster, event, type)) {
			attempt(() -> SpringMethod.INVOKE_LISTENER.invokeNullable(multicaster, listener, event), failures);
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

		ReceivedEvent(ApplicationContext source, T payload) {
			super(source, payload);
		}

	}

}
