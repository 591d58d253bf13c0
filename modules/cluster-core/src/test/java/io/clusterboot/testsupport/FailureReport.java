package io.clusterboot.testsupport;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints the causes of a failure and the path of its log, if the output of tests goes to
 * files. The summary of Surefire has only the outermost exception.
 */
public final class FailureReport implements TestExecutionListener {

	private static final int MAX_FRAMES = 5;

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		if (result.getStatus() == TestExecutionResult.Status.FAILED && Boolean.getBoolean("test.output-to-files")) {
			// Surefire redirects System.err, and passes the stream of the process on.
			PrintStream console = new PrintStream(new FileOutputStream(FileDescriptor.err), true,
					Charset.defaultCharset());
			console.println(
					describe(test.getUniqueIdObject(), test.getDisplayName(), result.getThrowable().orElseThrow()));
		}
	}

	static String describe(UniqueId id, String name, Throwable failure) {
		String testClass = id.getSegments().get(Math.min(1, id.getSegments().size() - 1)).getValue();
		StringBuilder text = new StringBuilder("FAILED: " + testClass + " " + name + "\n");
		Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
			text.append((seen.size() > 1) ? "Caused by: " : "").append(cause).append('\n');
			Arrays.stream(cause.getStackTrace())
				.filter((frame) -> frame.getClassName().matches("(io\\.clusterboot|com\\.example)\\..*"))
				.limit(MAX_FRAMES)
				.forEach((frame) -> text.append("\tat ").append(frame).append('\n'));
		}
		Path reports = Path.of("target", "surefire-reports").toAbsolutePath();
		return text + "Log, if any: " + reports.resolve(testClass + "-output.txt") + "\nWhole stack trace: "
				+ reports.resolve("TEST-" + testClass + ".xml");
	}

}
