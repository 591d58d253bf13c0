package io.clusterboot.internal.spring.membership;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.Environment;
import org.springframework.core.task.TaskDecorator;

/**
 * Counts the running tasks of Spring Boot's executor and scheduler for virtual threads,
 * which have no counter of their own. Spring Boot applies each {@link TaskDecorator} bean
 * to them.
 */
public final class VirtualThreadTasks implements TaskDecorator {

	private static final String BEAN_NAME = "clusterVirtualThreadTasks";

	private final AtomicInteger running = new AtomicInteger();

	/**
	 * Adds the bean if the application awaits the termination of its tasks. Call it after
	 * all conditions have been evaluated, so that no other decorator backs off.
	 */
	public static void register(BeanDefinitionRegistry registry, Environment environment) {
		boolean awaited = Stream.of("execution", "scheduling")
			.anyMatch((kind) -> environment.getProperty("spring.task." + kind + ".shutdown.await-termination",
					Boolean.class, false));
		// AOT processing has already added it
		if (awaited && !registry.containsBeanDefinition(BEAN_NAME)) {
			RootBeanDefinition definition = new RootBeanDefinition(VirtualThreadTasks.class);
			// a bean that injects one decorator gets that of the application
			definition.setFallback(true);
			registry.registerBeanDefinition(BEAN_NAME, definition);
		}
	}

	@Override
	public Runnable decorate(Runnable task) {
		return () -> {
			this.running.incrementAndGet();
			try {
				task.run();
			}
			finally {
				this.running.decrementAndGet();
			}
		};
	}

	int running() {
		return this.running.get();
	}

}
