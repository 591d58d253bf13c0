package io.clusterboot.testsupport;

import java.lang.ref.PhantomReference;
import java.lang.ref.ReferenceQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

import io.netty.util.ResourceLeakDetector;
import io.netty.util.ResourceLeakDetectorFactory;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Fails the build if a buffer of Netty is collected without having been released. JUnit
 * loads it in each module that has the test classes of this one.
 * <p>
 * It tracks each buffer of each allocator, also of the one that gRPC creates, whereas
 * Netty samples one in 128. The report names the test that allocated the buffer.
 * {@code -Dio.netty.leakDetection.level=paranoid} adds where it was last used.
 */
public final class LeakGuard implements LauncherSessionListener {

	private static final List<Detector<?>> detectors = new CopyOnWriteArrayList<>();

	private static final Queue<String> leaks = new ConcurrentLinkedQueue<>();

	private static volatile String currentTest = "none";

	@Override
	public void launcherSessionOpened(LauncherSession session) {
		session.getLauncher().registerTestExecutionListeners(new TestExecutionListener() {

			/** Not earlier, because Maven opens a session of its own to find tests. */
			@Override
			public void testPlanExecutionStarted(TestPlan plan) {
				ResourceLeakDetectorFactory.setResourceLeakDetectorFactory(new Factory());
			}

			@Override
			public void executionStarted(TestIdentifier test) {
				currentTest = test.getUniqueId();
			}

		});
	}

	/** Checks once for each JVM, because a full collection takes time. */
	@Override
	public void launcherSessionClosed(LauncherSession session) {
		check();
	}

	/** Fails if a buffer has leaked since the last check. */
	public static void check() {
		if (detectors.isEmpty()) {
			return;
		}
		// The second collection is processed after all references of the first one.
		collectGarbage();
		collectGarbage();
		detectors.forEach(Detector::reportCollected);
		List<String> found = new ArrayList<>();
		for (String leak = leaks.poll(); leak != null; leak = leaks.poll()) {
			found.add(leak);
		}
		if (!found.isEmpty()) {
			throw new AssertionError(String.join("\n", found)
					+ "\nTo see where it was last used, run that test with -Dio.netty.leakDetection.level=paranoid");
		}
	}

	private static void collectGarbage() {
		ReferenceQueue<Object> queue = new ReferenceQueue<>();
		PhantomReference<Object> marker = new PhantomReference<>(new Object(), queue);
		System.gc();
		try {
			if (queue.remove(Patience.MILLIS) != marker) {
				throw new AssertionError("Leaks cannot be detected, because System.gc() has no effect");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new AssertionError("The search for leaks was interrupted", ex);
		}
	}

	private static final class Factory extends ResourceLeakDetectorFactory {

		// The only abstract method, to which the others delegate.
		@Override
		@SuppressWarnings("deprecation")
		public <T> ResourceLeakDetector<T> newResourceLeakDetector(Class<T> resource, int samplingInterval,
				long maxActive) {
			Detector<T> detector = new Detector<>(resource);
			detectors.add(detector);
			return detector;
		}

	}

	private static final class Detector<T> extends ResourceLeakDetector<T> {

		private Detector(Class<T> resource) {
			super(resource, 1);
		}

		/** Netty looks at collected resources only when it tracks a further one. */
		@SuppressWarnings("unchecked")
		private void reportCollected() {
			T probe = (T) new Object();
			trackForcibly(probe).close(probe);
		}

		@Override
		protected boolean needReport() {
			return true;
		}

		@Override
		protected Object getInitialHint(String resourceType) {
			return "allocated during " + currentTest;
		}

		@Override
		protected void reportTracedLeak(String resourceType, String records) {
			leaks.add("LEAK: a " + resourceType + " was not released." + records);
		}

		@Override
		protected void reportUntracedLeak(String resourceType) {
			reportTracedLeak(resourceType, "");
		}

	}

}
