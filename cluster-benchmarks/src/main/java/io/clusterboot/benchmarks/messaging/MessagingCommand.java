package io.clusterboot.benchmarks.messaging;

import java.io.File;
import java.io.IOException;
import java.util.List;

import io.clusterboot.benchmarks.local.Comparison;
import io.clusterboot.benchmarks.local.Contender;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures this build and another one in one JVM.
 */
@Command(name = "messaging", description = "Measures the rates of messages, next to those of another build.")
public final class MessagingCommand extends Comparison {

	@Option(names = "--baseline", description = "The benchmarks.jar or the class path of the other build.")
	private String baseline = "";

	MessagingCommand() {
		super(List.of("clusterboot", "baseline"), 25, 100, 200);
	}

	@Override
	protected Contender start(String system) throws IOException, ReflectiveOperationException {
		String classPath = system.equals("baseline") ? this.baseline : System.getProperty("java.class.path");
		require(new File(classPath.split(File.pathSeparator, -1)[0]).exists(),
				"--baseline must name a file, unless --system is clusterboot");
		// The loader stays open, because threads of the build outlive its nodes.
		ClassLoader loader = new BuildClassLoader(classPath);
		Thread thread = Thread.currentThread();
		ClassLoader before = thread.getContextClassLoader();
		// libraries find their providers with it
		thread.setContextClassLoader(loader);
		try {
			Object measures = loader.loadClass(MessagingMeasures.class.getName()).getConstructor().newInstance();
			return (Contender) closeAtEnd((AutoCloseable) measures);
		}
		finally {
			thread.setContextClassLoader(before);
		}
	}

}
