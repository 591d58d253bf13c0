package io.clusterboot.benchmarks.membership;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The class path for ScaleCube. It contains the classes of this module and the libraries
 * of ScaleCube, which the build copies.
 */
final class ScaleCubeClassPath {

	private ScaleCubeClassPath() {
	}

	/**
	 * Finds the class path relative to the location of this class.
	 * @return the class path
	 * @throws IllegalStateException if the libraries are missing
	 */
	static String find() {
		try {
			Path code = Path.of(ScaleCubeClassPath.class.getProtectionDomain().getCodeSource().getLocation().toURI());
			Path libraries = code.resolveSibling("../scalecube/target/lib").normalize();
			if (!Files.isDirectory(libraries)) {
				throw new IllegalStateException("The libraries of ScaleCube are missing in " + libraries
						+ ". Build them with mvn package -DskipTests -pl cluster-benchmarks/scalecube");
			}
			return code.resolveSibling("classes") + File.pathSeparator + libraries + File.separator + "*";
		}
		catch (URISyntaxException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
