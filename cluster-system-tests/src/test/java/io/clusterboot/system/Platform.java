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
 * What an application receives on a platform, read from {@code docs/production.md}.
 */
enum Platform {

	MACHINES, COMPOSE, DATABASE, ECS, CLOUD_FOUNDRY, NOMAD;

	static final Path PAGE = Path.of("../docs/production.md");

	private static final int NOMAD_CLUSTER_PORT = 23456;

	/** Returns the content of {@code application.yml}. */
	String configuration() {
		return switch (this) {
			case MACHINES -> block("Machines", "yaml");
			case COMPOSE -> "";
			case DATABASE, ECS, CLOUD_FOUNDRY, NOMAD -> block("Platforms with only a database", "yaml");
		};
	}

	/** Returns the environment variables of a replica. */
	Map<String, String> environment(String secret, Host host) {
		return switch (this) {
			case MACHINES, DATABASE -> Map.of("CLUSTER_SECRET", secret);
			case COMPOSE ->
				variables(yaml("Compose").at("/services/shop-3/environment"), "${CLUSTER_SECRET:?}", secret);
			case ECS -> Map.of(JsonMapper.shared()
				.readTree(block("ECS", "json"))
				.requiredAt("/containerDefinitions/0/secrets/0/name")
				.asString(), secret);
			case CLOUD_FOUNDRY ->
				variables(yaml("Cloud Foundry").at("/applications/0/env"), "((cluster-secret))", secret);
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
		String job = block("Nomad", "hcl").replace("${NOMAD_IP_cluster}", host.address())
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

	static JsonNode yaml(String heading) {
		return JsonMapper.shared().valueToTree(new Yaml().load(block(heading, "yaml")));
	}

	/** Returns the first block of code in a language below a heading. */
	static String block(String heading, String language) {
		return block(PAGE, heading, language);
	}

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
