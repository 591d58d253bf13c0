package io.clusterboot.testsupport;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Knows whether the running test is slow or long. For any other test, and one with the
 * tag patient, it makes {@link Patience#LIMIT} the default timeout of Awaitility, in the
 * modules that have it. JUnit initializes the fields of a test before it starts the test,
 * so only the tags of the class count there.
 */
public final class CurrentTier implements TestExecutionListener {

	private static final Duration AWAITILITY_DEFAULT = Duration.ofSeconds(10);

	private static final Set<TestIdentifier> tagged = ConcurrentHashMap.newKeySet();

	@Override
	public void executionStarted(TestIdentifier test) {
		if ((has(test, "slow") || has(test, "long")) && !has(test, "patient")) {
			tagged.add(test);
		}
		apply();
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		if (tagged.remove(test)) {
			apply();
		}
	}

	private static boolean has(TestIdentifier test, String tag) {
		return test.getTags().contains(TestTag.create(tag));
	}

	private static void apply() {
		Patience.needed = tagged.isEmpty();
		ReflectionSupport.tryToLoadClass("org.awaitility.Awaitility")
			.toOptional()
			.map((type) -> ReflectionSupport.findMethod(type, "setDefaultTimeout", Duration.class).orElseThrow())
			.ifPresent((setter) -> ReflectionSupport.invokeMethod(setter, null, Patience.or(AWAITILITY_DEFAULT)));
	}

}
