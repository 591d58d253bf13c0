package io.clusterboot.internal.spring.membership;

import java.util.function.Predicate;

/**
 * Determines from the stack of the starting thread what launches the application.
 */
public enum ApplicationLaunch {

	/** Its main method. The process belongs to the application. */
	MAIN,

	/** A test. */
	TEST,

	/** A servlet container that the application is deployed to. */
	CONTAINER;

	private static final String SERVLET_INITIALIZER = "org.springframework.boot.web.servlet.support.SpringBootServletInitializer";

	public static ApplicationLaunch current() {
		if (isCalledBy((name) -> name.startsWith("org.junit.") || name.startsWith("org.testng."))) {
			return TEST;
		}
		return isCalledBy(SERVLET_INITIALIZER::equals) ? CONTAINER : MAIN;
	}

	private static boolean isCalledBy(Predicate<String> className) {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::getClassName).anyMatch(className));
	}

}
