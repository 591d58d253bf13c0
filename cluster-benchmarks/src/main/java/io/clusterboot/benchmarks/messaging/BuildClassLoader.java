package io.clusterboot.benchmarks.messaging;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

import io.clusterboot.benchmarks.local.Contender;

/**
 * Loads a build and its libraries, with the messaging benchmark of this build, so that
 * the same program measures each build.
 */
final class BuildClassLoader extends URLClassLoader {

	private static final String BENCHMARK = "io.clusterboot.benchmarks.";

	BuildClassLoader(String classPath) throws MalformedURLException {
		super(new URL[0], ClassLoader.getPlatformClassLoader());
		for (String entry : classPath.split(File.pathSeparator, -1)) {
			addURL(Path.of(entry).toUri().toURL());
		}
	}

	@Override
	protected Class<?> findClass(String name) throws ClassNotFoundException {
		if (name.equals(Contender.class.getName())) {
			return Contender.class;
		}
		if (!name.startsWith(BENCHMARK)) {
			return super.findClass(name);
		}
		try (InputStream in = BuildClassLoader.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
			if (in == null) {
				throw new ClassNotFoundException(name);
			}
			byte[] bytes = in.readAllBytes();
			return defineClass(name, bytes, 0, bytes.length);
		}
		catch (IOException ex) {
			throw new ClassNotFoundException(name, ex);
		}
	}

}
