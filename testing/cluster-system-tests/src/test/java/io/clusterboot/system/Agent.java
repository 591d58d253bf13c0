package io.clusterboot.system;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A tracing agent that instruments an application, but reports nothing.
 */
enum Agent {

	DATADOG("dd-java-agent.jar", "datadog.trace.instrumentation.springscheduling.SpringSchedulingRunnableWrapper"),

	OPENTELEMETRY("opentelemetry-javaagent.jar",
			"io.opentelemetry.javaagent.instrumentation.spring.scheduling.v3_1.SpringSchedulingRunnableWrapper");

	private final String jar;

	private final String wrapper;

	Agent(String jar, String wrapper) {
		this.jar = jar;
		this.wrapper = wrapper;
	}

	/** Returns the name of the class in which it wraps scheduled tasks. */
	String wrapper() {
		return this.wrapper;
	}

	/**
	 * Returns the options for a JVM.
	 * @param directory has the jars of the agents
	 * @param collector the URL of the only server that the agent knows
	 */
	List<String> jvmOptions(Path directory, String collector) {
		return Stream
			.concat(Stream.of("-javaagent:" + directory.resolve(this.jar)),
					properties(collector).stream().map((property) -> "-D" + property))
			.toList();
	}

	private List<String> properties(String collector) {
		return switch (this) {
			// No option keeps it from asking its collector for features at the start.
			case DATADOG -> List.of("dd.trace.agent.url=" + collector, "dd.writer.type=LoggingWriter",
					"dd.instrumentation.telemetry.enabled=false", "dd.remote_configuration.enabled=false",
					"dd.jmxfetch.enabled=false", "dd.runtime.metrics.enabled=false",
					"dd.trace.health.metrics.enabled=false", "dd.trace.stats.computation.enabled=false",
					"dd.trace.tracer.metrics.enabled=false", "dd.crashtracking.enabled=false",
					"dd.profiling.enabled=false", "dd.appsec.enabled=false", "dd.data.streams.enabled=false",
					"dd.dynamic.instrumentation.enabled=false", "dd.code.origin.for.spans.enabled=false",
					"dd.symbol.database.upload.enabled=false", "dd.feature.flags.enabled=false",
					"dd.trace.service.discovery.enabled=false", "dd.trace.startup.logs=false");
			// The list of providers leaves out those that ask a cloud about the machine.
			case OPENTELEMETRY -> List.of("otel.exporter.otlp.endpoint=" + collector, "otel.traces.exporter=none",
					"otel.metrics.exporter=none", "otel.logs.exporter=none",
					"otel.java.enabled.resource.providers=io.opentelemetry.instrumentation.resources.OsResourceProvider");
		};
	}

}
