package io.clusterboot.ctl;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.X509TrustManager;

import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;

/** The options that select the nodes to ask, and the credentials for them. */
final class ConnectionOptions {

	private static final Duration TIMEOUT = Duration.ofSeconds(8);

	@Option(names = { "-n", "--node" }, split = ",", paramLabel = "NODE", scope = ScopeType.INHERIT,
			description = { "The URL of a web server or of its cluster endpoint, or host:port of a cluster port.",
					"Default: http://localhost:8080" })
	private @Nullable List<String> nodes;

	@Option(names = { "-u", "--user" }, paramLabel = "NAME:PASSWORD", scope = ScopeType.INHERIT,
			description = "Basic authentication at a web server.")
	private @Nullable String user;

	@Option(names = "--cacert", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The authorities to trust (PEM). Enables TLS at a cluster port.")
	private @Nullable String authorities;

	@Option(names = "--cert", paramLabel = "FILE", scope = ScopeType.INHERIT,
			description = "The client certificate (PEM).")
	private @Nullable String certificate;

	@Option(names = "--key", paramLabel = "FILE", scope = ScopeType.INHERIT, description = "Its private key (PEM).")
	private @Nullable String key;

	@Option(names = "--peer-name", paramLabel = "NAME", scope = ScopeType.INHERIT,
			description = "The name in the certificate of the member, if it is not its host.")
	private @Nullable String peerName;

	@Mixin
	private final SecretOptions secret = new SecretOptions(System.getenv());

	List<Node> nodes() {
		List<String> names = (this.nodes != null) ? this.nodes
				: List.of(Objects.requireNonNullElse(orVariable(null, "NODE"), "http://localhost:8080").split(","));
		return names.stream().map(this::node).toList();
	}

	private static @Nullable String orVariable(@Nullable String value, String name) {
		return (value != null) ? value : System.getenv("CLUSTERCTL_" + name);
	}

	private Node node(String name) {
		boolean web = name.contains("://");
		String authorities = orVariable(this.authorities, "CACERT");
		if (!web && authorities != null && this.secret.file() != null) {
			throw new CommandException(CommandException.USAGE, "A cluster port needs either --secret-file or --cacert");
		}
		boolean withSecret = !web && authorities == null && this.secret.isPresent();
		HttpUrl url = HttpUrl.parse(web ? name : ((withSecret || authorities != null) ? "https://" : "http://") + name);
		if (url == null || (!web && !name.matches(".+:\\d+"))) {
			throw new CommandException(CommandException.USAGE, "'" + name + "' is neither a URL nor host:port");
		}
		OkHttpClient.Builder client = new OkHttpClient.Builder().callTimeout(TIMEOUT).followRedirects(false);
		if (withSecret) {
			this.secret.configureTls(client);
		}
		else if (url.isHttps()) {
			configureTls(client, authorities);
		}
		else {
			// saves the time to load TLS
			client.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
				.protocols(List.of(web ? Protocol.HTTP_1_1 : Protocol.H2_PRIOR_KNOWLEDGE));
		}
		return new Node(name, url, web, client.build(), orVariable(this.user, "USER"));
	}

	private void configureTls(OkHttpClient.Builder client, @Nullable String authorities) {
		String certificate = read(orVariable(this.certificate, "CERT"));
		String key = read(orVariable(this.key, "KEY"));
		if ((certificate == null) != (key == null)) {
			throw new CommandException(CommandException.USAGE, "--cert and --key must be used together");
		}
		try {
			SslManagerBundle managers = SslBundle
				.of(new PemSslStoreBundle(PemSslStoreDetails.forCertificates(certificate).withPrivateKey(key),
						PemSslStoreDetails.forCertificates(read(authorities))))
				.getManagers();
			client.sslSocketFactory(managers.createSslContext("TLS").getSocketFactory(),
					(X509TrustManager) managers.getTrustManagers()[0]);
		}
		catch (IllegalStateException | UncheckedIOException ex) {
			// the message of the exception may contain the key
			throw new CommandException(CommandException.USAGE, "--cacert, --cert or --key is not a valid PEM file");
		}
		String peerName = orVariable(this.peerName, "PEER_NAME");
		if (peerName != null) {
			HostnameVerifier verifier = client.build().hostnameVerifier();
			client.hostnameVerifier((host, session) -> verifier.verify(peerName, session));
		}
	}

	private static @Nullable String read(@Nullable String file) {
		try {
			return (file != null) ? Files.readString(Path.of(file)) : null;
		}
		catch (IOException ex) {
			throw new CommandException(CommandException.USAGE, "Cannot read " + file + ": " + ex);
		}
	}

}
