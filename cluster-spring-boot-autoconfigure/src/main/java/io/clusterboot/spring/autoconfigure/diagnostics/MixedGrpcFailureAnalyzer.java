package io.clusterboot.spring.autoconfigure.diagnostics;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.net.URL;
import java.util.Collections;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;
import org.springframework.util.ClassUtils;

/**
 * {@link AbstractFailureAnalyzer} for a {@link LinkageError} in gRPC when its jars have
 * different versions. It precedes Spring Boot's general analysis of a missing method.
 */
@Order(0)
class MixedGrpcFailureAnalyzer extends AbstractFailureAnalyzer<LinkageError> {

	/** gRPC for Kotlin shares the package, but has versions of its own. */
	private static final Pattern JAR = Pattern.compile("/(grpc-(?!kotlin)[a-z0-9-]+)-(\\d+\\.\\d+\\.\\d+)\\.jar!/io/");

	private static final Pattern GRPC_CLASS = Pattern.compile("\\bio[./]grpc[./]");

	/** Before Java 21, the error does not name the class that lacks the field. */
	private static final Pattern BARE_FIELD = Pattern.compile("NoSuchFieldError: [\\w$]+($| \\[in thread)");

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, LinkageError cause) {
		// If another thread has failed to initialize the class, the cause tells why.
		LinkageError earlier = findCause(cause.getCause(), LinkageError.class);
		if (earlier != null) {
			return analyze(rootFailure, earlier);
		}
		if (!concernsGrpc(cause)) {
			return null;
		}
		SortedMap<Version, Set<String>> parts = partsByVersion();
		if (parts.size() < 2) {
			return null;
		}
		StringBuilder description = new StringBuilder("The parts of gRPC have different versions:%n%n".formatted());
		parts.forEach(
				(version, names) -> description.append("    %s: %s%n".formatted(version, String.join(", ", names))));
		description.append("%nThe start has failed with %s".formatted(cause));
		return new FailureAnalysis(description.toString(),
				("Give all parts one version: import io.grpc:grpc-bom:%s as the first entry of dependencyManagement in Maven, "
						+ "or as a platform in Gradle. Remove any version that you have set for a single part. "
						+ "If a class is then still missing, add the part that contains it.")
					.formatted(parts.lastKey()),
				cause);
	}

	private static boolean concernsGrpc(LinkageError error) {
		if (BARE_FIELD.matcher(error.toString()).find()) {
			return isThrownIn(error, "io.grpc.", "io.clusterboot.internal.transport.grpc.");
		}
		// A class loader misses a superclass. Other code may merely lack a dependency.
		if (error.getCause() instanceof ClassNotFoundException
				&& !isThrownIn(error, "io.grpc.", "io.clusterboot.", "java.lang.ClassLoader")) {
			return false;
		}
		return GRPC_CLASS.matcher(error.toString()).find();
	}

	private static boolean isThrownIn(LinkageError error, String... prefixes) {
		StackTraceElement[] frames = error.getStackTrace();
		return frames.length > 0 && Stream.of(prefixes).anyMatch(frames[0].getClassName()::startsWith);
	}

	/** Reads the names of the jars, because their classes may fail to load. */
	private static SortedMap<Version, Set<String>> partsByVersion() {
		SortedMap<Version, Set<String>> parts = new TreeMap<>();
		ClassLoader loader = Objects.requireNonNull(ClassUtils.getDefaultClassLoader());
		try {
			for (URL directory : Collections.list(loader.getResources("io/grpc/"))) {
				Matcher jar = JAR.matcher(directory.toString());
				if (jar.find()) {
					parts.computeIfAbsent(Version.parse(jar.group(2)), (version) -> new TreeSet<>()).add(jar.group(1));
				}
			}
			return parts;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
