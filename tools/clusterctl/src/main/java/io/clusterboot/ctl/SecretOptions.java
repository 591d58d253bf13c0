package io.clusterboot.ctl;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.secret.SharedSecret;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The shared secret for cluster ports. It is never an argument, which other users of the
 * machine can read. The variables are those of a node, so that its container needs no
 * options.
 */
final class SecretOptions {

	private static final String SECRET = "CLUSTERBOOT_SECURITY_SECRET";

	private static final String ACCEPTED = "CLUSTERBOOT_SECURITY_ACCEPTED_?SECRETS";

	@Option(names = "--secret-file", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = { "The shared secret for a cluster port. Further lines are accepted secrets.",
					"Default: the value of " + SECRET })
	private @Nullable String file;

	@Option(names = "--cluster-name", paramLabel = "NAME", scope = ScopeType.INHERIT,
			description = "The name of the cluster, which a secret needs.")
	private @Nullable String clusterName;

	private final Map<String, String> variables;

	private Secrets.@Nullable Keys keys;

	SecretOptions(Map<String, String> variables) {
		this.variables = variables;
	}

	boolean isPresent() {
		return file() != null || this.variables.containsKey(SECRET);
	}

	@Nullable String file() {
		return (this.file != null) ? this.file : this.variables.get("CLUSTERCTL_SECRET_FILE");
	}

	void configureTls(OkHttpClient.Builder client) {
		if (this.keys == null) {
			this.keys = secrets().deriveKeys(clusterName());
		}
		try {
			SSLContext context = SSLContext.getInstance(SharedSecret.PROTOCOL);
			context.init(new KeyManager[] { this.keys.keyManager() }, new TrustManager[] { this.keys.trustManager() },
					null);
			client.sslSocketFactory(context.getSocketFactory(), this.keys.trustManager());
		}
		catch (GeneralSecurityException ex) {
			throw new CommandException(CommandException.USAGE, "This Java runtime has no TLS 1.3: " + ex);
		}
		client.connectionSpecs(List
			.of(new ConnectionSpec.Builder(ConnectionSpec.MODERN_TLS).tlsVersions(SharedSecret.PROTOCOL).build()));
		// the key identifies a node, and its certificate names no host
		client.hostnameVerifier((host, session) -> true);
	}

	private String clusterName() {
		if (this.clusterName != null) {
			return this.clusterName;
		}
		for (String variable : List.of("CLUSTERCTL_CLUSTER_NAME", "CLUSTERBOOT_NAME", "SPRING_APPLICATION_NAME")) {
			String name = this.variables.get(variable);
			if (name != null) {
				return name;
			}
		}
		throw new CommandException(CommandException.USAGE,
				"A secret needs --cluster-name: the value of clusterboot.name, or else of spring.application.name");
	}

	private Secrets secrets() {
		String file = file();
		try {
			return (file != null) ? ofFile(file) : ofVariables();
		}
		catch (InvalidSettingException ex) {
			throw new CommandException(CommandException.USAGE, String.valueOf(ex.getMessage()));
		}
	}

	private static Secrets ofFile(String file) {
		List<String> lines;
		try {
			lines = SharedSecret.withoutPadding(Files.readString(Path.of(file)))
				.lines()
				.filter((line) -> !line.isBlank())
				.toList();
		}
		catch (IOException | InvalidPathException ex) {
			// without the name, which may be the secret itself
			throw new CommandException(CommandException.USAGE,
					"--secret-file is not a readable text file in UTF-8 (" + ex.getClass().getSimpleName() + ")");
		}
		return new Secrets(SharedSecret.of("--secret-file", lines.isEmpty() ? "" : lines.get(0)),
				lines.stream().skip(1).map((line) -> SharedSecret.of("--secret-file", line)).toList());
	}

	private Secrets ofVariables() {
		List<SharedSecret> accepted = new ArrayList<>();
		this.variables.forEach((name, value) -> {
			if (name.matches(ACCEPTED + "_[0-9]+_?")) {
				accepted.add(SharedSecret.of(name, value));
			}
			else if (name.matches(ACCEPTED) && !value.isEmpty()) {
				Stream.of(value.split(",", -1)).forEach((item) -> accepted.add(SharedSecret.of(name, item)));
			}
		});
		return new Secrets(SharedSecret.of(SECRET, this.variables.getOrDefault(SECRET, "")), accepted);
	}

}
