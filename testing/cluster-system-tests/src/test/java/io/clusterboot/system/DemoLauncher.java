package io.clusterboot.system;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.example.demo.DemoApplication;
import io.clusterboot.testsupport.Project;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes a jar that starts the application of the README with the class path of the
 * tests.
 */
final class DemoLauncher {

	private static final List<Path> CLASS_PATH = Stream
		.of(System.getProperty("java.class.path").split(File.pathSeparator))
		.map(Path::of)
		.toList();

	private DemoLauncher() {
	}

	static Path write(Path directory) throws IOException {
		return write(directory, CLASS_PATH);
	}

	/** Leaves out the module of each feature, as exclusions from the starter do. */
	static Path writeWithoutFeatures(Path directory) throws IOException {
		List<String> features = Project.features()
			.stream()
			.map((module) -> File.separator + module.getFileName() + File.separator)
			.toList();
		List<Path> rest = CLASS_PATH.stream()
			.filter((entry) -> features.stream().noneMatch(entry.toString()::contains))
			.toList();
		assertThat(rest).hasSize(CLASS_PATH.size() - features.size()).hasSizeLessThan(CLASS_PATH.size());
		return write(directory, rest);
	}

	private static Path write(Path directory, List<Path> classPath) throws IOException {
		Path jar = directory.resolve("demo.jar");
		Manifest manifest = new Manifest();
		Attributes attributes = manifest.getMainAttributes();
		attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
		attributes.put(Attributes.Name.MAIN_CLASS, DemoApplication.class.getName());
		attributes.put(Attributes.Name.CLASS_PATH,
				classPath.stream().map((entry) -> entry.toUri().toString()).collect(Collectors.joining(" ")));
		new JarOutputStream(Files.newOutputStream(jar), manifest).close();
		return jar;
	}

}
