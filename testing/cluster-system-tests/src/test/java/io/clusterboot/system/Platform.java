package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What an application receives on a platform, read from the guides for deploying.
 */
enum Platform {

	MACHINES("deploy-with-seed-nodes.md", "Machines"),

	COMPOSE("deploy-with-seed-nodes.md", "Compose"),

	DATABASE("deploy-with-a-database.md", "Configure"),

	ECS("deploy-on-platforms.md", "ECS"),

	CLOUD_FOUNDRY("deploy-on-platforms.md", "Cloud Foundry"),

	NOMAD("deploy-on-platforms.md", "Nomad");

	static final Path GUIDES = Path.of("../../docs/guides");

	private static final int NOMAD_CLUSTER_PORT = 23456;

	private final String guide;

	private final String heading;

	Platform(String guide, String heading) {
		this.guide = guide;
		this.heading = heading;
	}

	/** Returns the content of {@code application.yml}. */
	String configuration() {
		return switch (this) {
			case MACHINES -> block("yaml");
			case COMPOSE -> "";
			case DATABASE, ECS, CLOUD_FOUNDRY, NOMAD -> DATABASE.block("yaml");
		};
	}

	/** Returns the environment variables of a replica. */
	Map<String, String> environment(String secret, Host host) {
		return switch (this) {
			case MACHINES, DATABASE -> Map.of("CLUSTER_SECRET", secret);
			case COMPOSE -> variables(yaml().at("/services/shop-3/environment"), "${CLUSTER_SECRET:?}", secret);
			case ECS -> Map.of(JsonMapper.shared()
				.readTree(block("json"))
				.requiredAt("/containerDefinitions/0/secrets/0/name")
				.asString(), secret);
			case CLOUD_FOUNDRY -> variables(yaml().at("/applications/0/env"), "((cluster-secret))", secret);
			case NOMAD -> nomadVariables(secret, host);
		};
	}

	int clusterPort() {
		return (this == NOMAD) ? NOMAD_CLUSTER_PORT : 7946;
	}

	private static Map<String, String> variables(JsonNode mapping, String placeholder, String secret) {
		Map<String, String> variables = new TreeMap<>();
		mapping.forEachEntry((name, value) -> variables.put(name, value.asString().replace(placeholder, secret)));
		return variables;
	}

	private static Map<String, String> nomadVariables(String secret, Host host) {
		String job = NOMAD.block("hcl")
			.replace("${NOMAD_IP_cluster}", host.address())
			.replace("${NOMAD_HOST_PORT_cluster}", String.valueOf(NOMAD_CLUSTER_PORT))
			.replace("${NOMAD_PORT_http}", "23457")
			.replaceFirst("\"(\\w+)=\\{\\{.*", "$1 = \"" + Matcher.quoteReplacement(secret) + "\"");
		Map<String, String> variables = new TreeMap<>();
		Pattern.compile("\\b([A-Z_]+) +=\\s\"(.*)\"")
			.matcher(job)
			.results()
			.forEach((variable) -> variables.put(variable.group(1), variable.group(2)));
		return variables;
	}

	JsonNode yaml() {
		return JsonMapper.shared().valueToTree(new Yaml().load(block("yaml")));
	}

	String block(String language) {
		return block(GUIDES.resolve(this.guide), this.heading, language);
	}

	/** Returns the first block of code in a language below a heading. */
	static String block(Path page, String heading, String language) {
		try {
			Matcher block = Pattern.compile("(?s)# " + heading + "\n.*?```" + language + "\n(.*?)```")
				.matcher(Files.readString(page));
			assertThat(block.find()).as("%s below '%s' in %s", language, heading, page).isTrue();
			return block.group(1);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
