package io.clusterboot.spring.autoconfigure;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import io.clusterboot.spring.autoconfigure.diagnostics.ClusterDiagnosticsAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the configuration metadata and the documentation describe every property.
 */
class ConfigurationMetadataTests {

	private final Map<String, JsonNode> metadata = ConfigurationMetadata.read();

	@Test
	void describesEveryProperty() {
		List<String> names = new ArrayList<>();
		collectAll(names, new TreeMap<>());
		assertThat(names).isNotEmpty().isSubsetOf(this.metadata.keySet());
		assertThat(this.metadata)
			.allSatisfy((name, property) -> assertThat(property.path("description").asString("")).as(name)
				.isNotBlank()
				.doesNotContain("\n"));
	}

	@Test
	void containsTheDefaultValues() {
		Map<String, String> defaults = new TreeMap<>();
		collectAll(new ArrayList<>(), defaults);
		defaults.forEach((name, value) -> assertThat(this.metadata.get(name).path("defaultValue").asString()).as(name)
			.isEqualTo(value));
		assertThat(DurationStyle.detectAndParse(defaults.get("clusterboot.shutdown-delay"))).hasSeconds(2);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theCheckOfNamesKnowsEveryProperty(CapturedOutput output) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ClusterDiagnosticsAutoConfiguration.class))
			.withPropertyValues(this.metadata.keySet()
				.stream()
				.filter((name) -> !name.equals("clusterboot.enabled"))
				.map((name) -> name + "=" + this.metadata.get(name).path("defaultValue").asString(""))
				.toArray(String[]::new))
			.withPropertyValues("clusterboot.colour=blue")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains("no such property"))
			.singleElement()
			.asString()
			.contains("clusterboot.colour");
	}

	@Test
	void endpointIsReadOnlyByDefault() {
		assertThat(this.metadata.get("management.endpoint.cluster.access").path("defaultValue").asString())
			.isEqualTo("read_only");
	}

	private void collectAll(List<String> names, Map<String, String> defaults) {
		this.metadata.values()
			.stream()
			.filter((property) -> property.has("sourceType"))
			.map((property) -> ClassUtils.resolveClassName(property.path("sourceType").asString(), null).getNestHost())
			.distinct()
			.filter((type) -> type.isAnnotationPresent(ConfigurationProperties.class))
			.forEach((type) -> collect(type.getAnnotation(ConfigurationProperties.class).value(), type, names,
					defaults));
	}

	private static void collect(String prefix, Class<?> type, List<String> names, Map<String, String> defaults) {
		RecordComponent[] components = type.getRecordComponents();
		for (int i = 0; i < components.length; i++) {
			String name = prefix + "." + dashed(components[i].getName());
			if (components[i].getType().isRecord() && components[i].getType().getNestHost() == type.getNestHost()) {
				collect(name, components[i].getType(), names, defaults);
				continue;
			}
			names.add(name);
			DefaultValue annotation = BeanUtils.getResolvableConstructor(type).getParameters()[i]
				.getAnnotation(DefaultValue.class);
			if (annotation != null && annotation.value().length == 1) {
				defaults.put(name, annotation.value()[0]);
			}
		}
	}

	private static String dashed(String name) {
		return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
	}

}
