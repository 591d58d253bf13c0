package io.clusterboot.spring.autoconfigure.diagnostics;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.core.io.support.SpringFactoriesLoader.FailureHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MixedGrpcFailureAnalyzer}. {@code .ci/boot-versions mixed} starts an
 * application with real jars.
 */
class MixedGrpcFailureAnalyzerTests {

	private static final String GRPC = "io.grpc.netty.NettyServerBuilder";

	private static final String APPLICATION = "com.example.Shop";

	private static final List<String> MIXED = List.of("grpc-core-1.76.0", "grpc-netty-1.100.1", "grpc-api-1.76.0");

	@TempDir
	Path directory;

	static List<Throwable> errorsOfGrpc() {
		return List.of(in(GRPC, new NoSuchFieldError("LIMIT")),
				in(GRPC, new NoSuchFieldError("Class io.grpc.Grpc does not have member field 'int LIMIT'")),
				in(GRPC, new NoSuchMethodError("'void io.grpc.Server.drain()'")),
				in(APPLICATION, new AbstractMethodError("Receiver class io.grpc.netty.NettyServer does not define")),
				in(GRPC, missing("io/grpc/MetricSink")), in("java.lang.ClassLoader", missing("io/grpc/MetricSink")),
				failedEarlier("java.lang.NoSuchFieldError: LIMIT"));
	}

	static List<Throwable> otherErrors() {
		return List.of(in(APPLICATION, new NoSuchFieldError("LIMIT")),
				in(GRPC, new NoSuchFieldError("Class io.netty.Channel does not have member field 'int LIMIT'")),
				in(GRPC, new NoSuchMethodError("'void io.netty.Channel.drain()'")),
				in(GRPC, missing("com/google/common/base/Ticker")),
				in(APPLICATION, missing("io/grpc/xds/XdsServerBuilder")),
				in(GRPC, new UnsatisfiedLinkError("no netty_tcnative in java.library.path")),
				in(GRPC, new IllegalStateException("io.grpc.Server has stopped")),
				failedEarlier("java.lang.NumberFormatException: many"));
	}

	@ParameterizedTest
	@MethodSource("errorsOfGrpc")
	void listsThePartsAndAdvisesTheNewestVersion(Throwable error) throws IOException {
		FailureAnalysis analysis = analyze(error, MIXED);
		assertThat(analysis.getDescription()).contains("1.76.0: grpc-api, grpc-core", "1.100.1: grpc-netty");
		assertThat(analysis.getAction()).contains("io.grpc:grpc-bom:1.100.1", "add the part");
	}

	@ParameterizedTest
	@MethodSource("errorsOfGrpc")
	void ignoresAnErrorIfThePartsAgree(Throwable error) throws IOException {
		assertThat(analyze(error, List.of("grpc-api-1.76.0", "grpc-core-1.76.0", "grpc-kotlin-stub-1.5.0"))).isNull();
	}

	@ParameterizedTest
	@MethodSource("otherErrors")
	void ignoresOtherErrorsAlthoughThePartsDiffer(Throwable error) throws IOException {
		assertThat(analyze(error, MIXED)).isNull();
	}

	@Test
	void precedesTheAnalysisOfAnyMissingMethod() {
		Map<String, FailureAnalyzer> analyzers = new HashMap<>();
		SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class, FailureHandler.logging(LogFactory.getLog(getClass())))
			.forEach((analyzer) -> analyzers.put(analyzer.getClass().getSimpleName(), analyzer));
		assertThat(analyzers).containsKey("NoSuchMethodFailureAnalyzer");
		assertThat(AnnotationAwareOrderComparator.INSTANCE.compare(analyzers.get("MixedGrpcFailureAnalyzer"),
				analyzers.get("NoSuchMethodFailureAnalyzer")))
			.isNegative();
	}

	private FailureAnalysis analyze(Throwable error, List<String> parts) throws IOException {
		List<URL> jars = new ArrayList<>();
		for (String part : parts) {
			Path file = this.directory.resolve(part + ".jar");
			try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file))) {
				jar.putNextEntry(new JarEntry("io/grpc/"));
			}
			jars.add(file.toUri().toURL());
		}
		ClassLoader original = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = new URLClassLoader(jars.toArray(URL[]::new), null)) {
			Thread.currentThread().setContextClassLoader(loader);
			return new MixedGrpcFailureAnalyzer().analyze(new IllegalStateException("A bean has failed", error));
		}
		finally {
			Thread.currentThread().setContextClassLoader(original);
		}
	}

	private static Throwable missing(String type) {
		return new NoClassDefFoundError(type).initCause(new ClassNotFoundException(type.replace('/', '.')));
	}

	private static Throwable failedEarlier(String reason) {
		return new NoClassDefFoundError("Could not initialize class " + GRPC)
			.initCause(in(GRPC, new ExceptionInInitializerError("Exception " + reason + " [in thread \"other\"]")));
	}

	private static Throwable in(String type, Throwable error) {
		error.setStackTrace(new StackTraceElement[] { new StackTraceElement(type, "run", null, 1) });
		return error;
	}

}
