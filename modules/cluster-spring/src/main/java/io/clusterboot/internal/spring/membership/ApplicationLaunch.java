package io.clusterboot.internal.spring.membership;

import java.lang.StackWalker.StackFrame;
import java.util.function.Predicate;

import io.clusterboot.internal.spring.compatibility.SpringInternal;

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

	/** The name of the property source that makes a test a cluster of its own. */
	public static final String TEST_PROPERTY_SOURCE = "clusterIsolatedTest";

	public static ApplicationLaunch current() {
		if (isTest()) {
			return TEST;
		}
		return isCalledBy(ApplicationLaunch::isContainer) ? CONTAINER : MAIN;
	}

	/** The test kit also starts members on threads that the test has created. */
	public static boolean isTest() {
		return isCalledBy((frame) -> frame.getClassName().startsWith("org.junit.")
				|| frame.getClassName().startsWith("org.testng.")
				|| frame.getClassName().startsWith("io.clusterboot.spring.test."));
	}

	/**
	 * The Servlet API starts each application in {@code onStartup}, but so does an
	 * embedded server. To mistake that for a container costs only the exit code.
	 */
	private static boolean isContainer(StackFrame frame) {
		return SpringInternal.SERVLET_INITIALIZER.isClassOf(frame)
				|| (frame.getMethodName().equals("onStartup") && !SpringInternal.SERVLET_INITIALIZER.isPresentOrWarn());
	}

	private static boolean isCalledBy(Predicate<StackFrame> caller) {
		return StackWalker.getInstance().walk((frames) -> frames.anyMatch(caller));
	}

}
