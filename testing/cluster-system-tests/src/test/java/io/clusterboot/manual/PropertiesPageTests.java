package io.clusterboot.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Project;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the page of all properties matches the configuration metadata.
 */
class PropertiesPageTests {

	private static final Path REFERENCE = Project.ROOT.resolve("docs/reference");

	private static final Path PAGE = REFERENCE.resolve("properties.md");

	private static final Path ACTUAL = Path.of("target", "properties.md");

	private static final String INTRODUCTION = """
			# Properties

			This page lists all properties of Cluster Boot with their defaults. Without any of them, your application is a cluster of one node that listens only on loopback. To form a cluster of several replicas, you set how they find each other and how they protect their traffic. The other properties rarely need a change.

			With this `application.yml`, replicas on several machines form one cluster through the database of the application:

			```yaml
			spring:
			  application.name: shop
			  datasource.url: jdbc:postgresql://db.example.com/shop
			clusterboot:
			  contact-points.jdbc: true
			  security.secret: ${CLUSTER_SECRET}
			  shutdown-delay: 15s
			```

			Each replica writes its address into a table, finds the others there, and connects to their port 7946 with TLS. When you stop a replica, it keeps serving requests for 15 s. Create the value of `CLUSTER_SECRET` once, with `openssl rand -hex 32`.

			## Setting a property

			- You can set each property as an environment variable, for example `CLUSTERBOOT_QUORUM_MODE=witness` for `clusterboot.quorum.mode`.
			- Write each duration with a unit, for example `30s` or `10m`.
			- If a value is invalid, or a name below `clusterboot` is probably a misspelling of a known one, the application does not start. The failure report names the property, where it was set, and the fix.
			- If a name below `clusterboot` resembles no known property, the application starts and logs a warning. The property has no effect, so remove it.
			- The properties of a router, `clusterboot.routers.<name>.*`, are listed in [Routers](routers.md#properties).
			""";

	/** A row of a table that starts with a property and its default, if there is one. */
	private static final Pattern ROW = Pattern
		.compile("(?m)^\\| `(clusterboot\\.[\\w.-]+)` \\| (?:`([^`]+)`|none|by size) \\|");

	private final Map<String, JsonNode> metadata = PropertyMetadata.read();

	@Test
	void pageListsThePropertiesOfTheMetadata() throws IOException {
		String actual = INTRODUCTION + this.metadata.keySet()
			.stream()
			.filter((name) -> name.startsWith("clusterboot."))
			.collect(Collectors.groupingBy(PropertiesPageTests::group, TreeMap::new, Collectors.toList()))
			.entrySet()
			.stream()
			.map((group) -> section(group.getKey(), group.getValue()))
			.collect(Collectors.joining());
		Files.createDirectories(ACTUAL.getParent());
		Files.writeString(ACTUAL, actual);
		assertThat(actual)
			.as("The properties have changed. Update their page and commit it:\n\n"
					+ "    cp testing/cluster-system-tests/target/properties.md docs/reference/properties.md\n")
			.isEqualTo(Files.readString(PAGE));
	}

	@Test
	void otherPagesNameTheSameDefaults() throws IOException {
		try (Stream<Path> pages = Files.list(REFERENCE)) {
			for (Path page : pages.toList()) {
				for (MatchResult row : ROW.matcher(Files.readString(page)).results().toList()) {
					String name = row.group(1);
					assertThat(this.metadata).as("%s", page).containsKey(name);
					assertThat(Objects.requireNonNullElse(row.group(2), "")).as("%s in %s", name, page)
						.isEqualTo(defaultValue(name));
				}
			}
		}
	}

	/** Returns the prefix of a property, up to the second part. */
	private static String group(String name) {
		String[] parts = name.split("\\.");
		return (parts.length == 2) ? parts[0] : parts[0] + "." + parts[1];
	}

	private String section(String group, List<String> names) {
		String rows = names.stream().map(this::row).collect(Collectors.joining());
		return "\n## %s\n\nFor examples and the full rules, see %s.\n\n| property | default | description |\n|---|---|---|\n%s"
			.formatted(group, topic(group), rows);
	}

	/** Returns the page that explains the properties of a group. */
	private static String topic(String group) {
		return switch (group) {
			case "clusterboot" ->
				"[Membership](membership.md) and [Operations](operations.md#shutdown-and-rolling-updates)";
			case "clusterboot.contact-points" -> "[Contact points](contact-points.md)";
			case "clusterboot.jdbc" -> "[The witness](witness.md#tables)";
			case "clusterboot.kubernetes" -> "[Kubernetes](kubernetes.md)";
			case "clusterboot.cache" -> "[Caches](caches.md)";
			case "clusterboot.events" -> "[Events](events.md#content)";
			case "clusterboot.transactions" -> "[Events](events.md#reactive-transactions)";
			case "clusterboot.hibernate" -> "[Hibernate](hibernate.md)";
			case "clusterboot.bucket4j" -> "[Rate limits](rate-limits.md)";
			case "clusterboot.replica-report" -> "[Replica report](replica-report.md)";
			case "clusterboot.websocket" -> "[WebSocket](websocket.md)";
			case "clusterboot.locks" -> "[Locks](locks.md#transactions)";
			case "clusterboot.readiness" -> "[Locks](locks.md#readiness)";
			case "clusterboot.watchdog" -> "[Long work and liveness](watchdog.md)";
			case "clusterboot.dashboard" -> "[Dashboard](dashboard.md)";
			case "clusterboot.discovery" -> "[Discovery](discovery.md)";
			case "clusterboot.entities" -> "[Entities](entities.md#limits)";
			case "clusterboot.integration" -> "[Jobs](jobs.md)";
			case "clusterboot.downing", "clusterboot.quorum" -> "[Quorum](quorum.md)";
			case "clusterboot.failure-detector" -> "[Failure detection](membership.md#failure-detection)";
			case "clusterboot.messaging" -> "[Messaging](messaging.md)";
			case "clusterboot.security", "clusterboot.ssl" -> "[Security](security.md)";
			default -> throw new IllegalStateException("No page explains the properties of " + group);
		};
	}

	private String row(String name) {
		JsonNode property = this.metadata.get(name);
		String value = defaultValue(name);
		return "| `%s` |%s | %s%s |\n".formatted(name, value.isEmpty() ? "" : " `" + value + "`",
				property.path("description").asString(), choices(property.path("type").asString()));
	}

	private String defaultValue(String name) {
		return this.metadata.get(name).path("defaultValue").asString("");
	}

	/** Returns the values of a property whose type is an enum, else nothing. */
	private static String choices(String type) {
		if (!type.startsWith("io.clusterboot.")) {
			return "";
		}
		try {
			Object[] constants = Class.forName(type).getEnumConstants();
			return (constants == null) ? ""
					: Arrays.stream(constants)
						.map((constant) -> "`" + constant.toString().toLowerCase(Locale.ROOT).replace('_', '-') + "`")
						.collect(Collectors.joining(", ", " One of ", "."));
		}
		catch (ClassNotFoundException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
