package io.clusterboot.spring.autoconfigure;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import org.springframework.boot.SpringApplicationAotProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs applications from generated code, in processes of their own. */
public final class AheadOfTime {

	private static final String CLASS_PATH = System.getProperty("java.class.path");

	private AheadOfTime() {
	}

	/** Processes, compiles and runs an application, and returns its output. */
	public static String run(Class<?> application, Path directory) throws Exception {
		Path sources = directory.resolve("sources");
		Path classes = directory.resolve("classes");
		java(directory, CLASS_PATH, SpringApplicationAotProcessor.class.getName(), application.getName(),
				sources.toString(), classes.toString(), classes.toString(), "com.example", "application");
		String classPath = classes + File.pathSeparator + CLASS_PATH;
		List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", classPath, "-d", classes.toString()));
		try (Stream<Path> files = Files.walk(sources)) {
			files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
		}
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
			.isZero();
		return java(directory, classPath, "-Dspring.aot.enabled=true", application.getName());
	}

	private static String java(Path directory, String classPath, String... arguments) throws Exception {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-cp", classPath));
		command.addAll(List.of(arguments));
		Path log = directory.resolve("log");
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("ended").isTrue();
			String output = Files.readString(log);
			assertThat(process.exitValue()).as(output).isZero();
			return output;
		}
		finally {
			process.destroyForcibly();
		}
	}

}
