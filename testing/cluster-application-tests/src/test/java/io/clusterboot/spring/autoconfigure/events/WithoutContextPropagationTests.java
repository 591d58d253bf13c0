package io.clusterboot.spring.autoconfigure.events;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import io.clusterboot.spring.ClusterWide;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.transaction.reactive.TransactionCallback;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application that has excluded {@code io.micrometer:context-propagation}.
 */
@Tag("slow")
@Tag("patient")
class WithoutContextPropagationTests {

	@Test
	@SuppressWarnings("unchecked")
	void onlyReactiveTransactionsWithEventsFailTheStart() throws Exception {
		List<URL> urls = new ArrayList<>();
		for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
			if (!entry.contains("context-propagation")) {
				urls.add(new File(entry).toURI().toURL());
			}
		}
		try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new),
				ClassLoader.getPlatformClassLoader())) {
			ClassLoader previous = ClassUtils.overrideThreadContextClassLoader(loader);
			try {
				Function<String, String> start = (Function<String, String>) loader.loadClass(Start.class.getName())
					.getConstructor()
					.newInstance();
				assertThat(start.apply("transactions")).isEqualTo("started");
				assertThat(start.apply("events")).isEqualTo("started");
				assertThat(start.apply("transactions, events")).contains("uses @ClusterWide events",
						"Add the dependency io.micrometer:context-propagation");
			}
			finally {
				Thread.currentThread().setContextClassLoader(previous);
			}
		}
	}

	/** Runs in the restricted class loader, and returns the analysis of a failure. */
	public static class Start implements Function<String, String> {

		@Override
		public String apply(String features) {
			try (AnnotationConfigApplicationContext context = EventNodes
				.create(features.contains("events") ? Listener.class : Object.class)) {
				if (features.contains("transactions")) {
					context.registerBean(Operator.class);
				}
				context.refresh();
				return "started";
			}
			catch (RuntimeException ex) {
				FailureAnalysis analysis = new MissingContextPropagationFailureAnalyzer().analyze(ex);
				if (analysis == null) {
					throw ex;
				}
				return analysis.getDescription() + " " + analysis.getAction();
			}
		}

	}

	static class Operator implements TransactionalOperator {

		@Override
		public <T> Flux<T> execute(TransactionCallback<T> action) {
			return Flux.empty();
		}

	}

	static class Listener {

		@EventListener
		void on(Excluded event) {
		}

		@ClusterWide
		record Excluded(String name) {
		}

	}

}
