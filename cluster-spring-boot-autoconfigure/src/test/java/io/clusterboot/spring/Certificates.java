package io.clusterboot.spring;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A certificate authority for tests, created with the keytool of the JDK. It creates a
 * key store for each node and a trust store.
 */
public final class Certificates {

	/** The password of all stores. */
	public static final String PASSWORD = "changeit";

	private final Path directory;

	private final String authority;

	/**
	 * Creates the authority.
	 * @param directory the directory for the stores
	 * @param authority the name of the authority
	 */
	public Certificates(Path directory, String authority) {
		this.directory = directory;
		this.authority = authority;
		generateKeys("-alias", "ca", "-dname", "CN=" + authority, "-ext", "bc:c", "-keystore", authorityStore());
		copyWithoutTheKeyOfTheAuthority(authorityStore(), trustStore());
	}

	/** Returns a store that trusts this authority. */
	public String trustStore() {
		return file(this.authority + "-trust.p12");
	}

	/** Creates a store with a key and a certificate for 127.0.0.1. */
	public String keyStore(String node) {
		String store = file(this.authority + "-" + node + ".p12");
		try {
			Files.copy(Path.of(authorityStore()), Path.of(store));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		generateKeys("-alias", "node", "-dname", "CN=" + node, "-signer", "ca", "-ext",
				"san=ip:127.0.0.1,dns:localhost", "-keystore", store);
		copyWithoutTheKeyOfTheAuthority(store, store);
		return store;
	}

	/** Returns the properties for an SSL bundle with this key store. */
	public String[] bundle(String keyStore) {
		String prefix = "spring.ssl.bundle.jks.cluster.";
		return new String[] { prefix + "keystore.location=file:" + keyStore, prefix + "keystore.password=" + PASSWORD,
				prefix + "truststore.location=file:" + trustStore(), prefix + "truststore.password=" + PASSWORD,
				"clusterboot.ssl.bundle=cluster" };
	}

	private String file(String name) {
		return this.directory.resolve(name).toString();
	}

	private String authorityStore() {
		return file(this.authority + "-ca.p12");
	}

	private static void copyWithoutTheKeyOfTheAuthority(String from, String to) {
		try {
			KeyStore store = KeyStore.getInstance(new File(from), PASSWORD.toCharArray());
			Certificate certificate = store.getCertificate("ca");
			store.deleteEntry("ca");
			store.setCertificateEntry("ca", certificate);
			try (OutputStream out = Files.newOutputStream(Path.of(to))) {
				store.store(out, PASSWORD.toCharArray());
			}
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void generateKeys(String... arguments) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
		// for a quick start
		command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC"));
		command.addAll(Arrays.asList(arguments));
		command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-storepass", PASSWORD));
		try {
			Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
			try (InputStream output = process.getInputStream()) {
				String text = new String(output.readAllBytes(), StandardCharsets.UTF_8);
				if (process.waitFor() != 0) {
					throw new IllegalStateException(text);
				}
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

}
