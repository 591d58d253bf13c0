package io.clusterboot.internal.spring.membership;

import java.util.function.IntConsumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.WebApplicationContext;

/**
 * Determines what has launched the application: its main method, a test, or a container
 * that it is deployed to.
 */
public final class ApplicationLaunch {

	/** The name of the property source that makes a test a cluster of its own. */
	public static final String TEST_PROPERTY_SOURCE = "clusterIsolatedTest";

	private static final boolean WEB_PRESENT = ClassUtils
		.isPresent("org.springframework.web.context.WebApplicationContext", ApplicationLaunch.class.getClassLoader());

	private static final boolean WEB_SERVER_PRESENT = ClassUtils.isPresent(
			"org.springframework.boot.web.server.context.WebServerApplicationContext",
			ApplicationLaunch.class.getClassLoader());

	private ApplicationLaunch() {
	}

	/**
	 * Tells by the stack of the starting thread, as no context exists yet. The test kit
	 * also starts members on threads that the test has created.
	 */
	public static boolean isTest() {
		return StackWalker.getInstance()
			.walk((frames) -> frames
				.anyMatch((frame) -> Stream.of("org.junit.", "org.testng.", "io.clusterboot.spring.test.")
					.anyMatch(frame.getClassName()::startsWith)));
	}

	/**
	 * Returns what ends the process with an exit code. That does nothing in a test or a
	 * container, which outlives the application. Call it on the starting thread.
	 */
	public static IntConsumer exitOf(ConfigurableApplicationContext context) {
		return (!isTest() && ownsProcess(context)) ? System::exit : (code) -> {
		};
	}

	/**
	 * A WAR has a servlet context without a server of its own. Its other contexts, such
	 * as a parent, show the container only by their class loader. To mistake another
	 * launcher for a container costs only the exit code.
	 */
	static boolean ownsProcess(ConfigurableApplicationContext context) {
		return (hasServer(context) || !hasServletContext(context))
				&& isOfMain(context.getBeanFactory().getBeanClassLoader());
	}

	/** Spring Boot has class loaders for an executable archive and for DevTools. */
	private static boolean isOfMain(@Nullable ClassLoader loader) {
		return loader != null && (loader == ClassLoader.getSystemClassLoader()
				|| loader.getClass().getName().startsWith("org.springframework.boot."));
	}

	/** Returns whether a web server or Spring Boot keeps the JVM alive. */
	public static boolean isKeptAlive(ApplicationContext context) {
		return hasServer(context) || hasServletContext(context)
				|| context.getEnvironment().getProperty("spring.main.keep-alive", Boolean.class, false);
	}

	private static boolean hasServer(ApplicationContext context) {
		return WEB_SERVER_PRESENT && context instanceof WebServerApplicationContext;
	}

	private static boolean hasServletContext(ApplicationContext context) {
		return WEB_PRESENT && context instanceof WebApplicationContext;
	}

}
