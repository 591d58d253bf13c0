package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslStoreBundle;
import org.springframework.util.StringUtils;

/**
 * Provides the key and trust managers for mutual TLS from the SSL bundle
 * {@code clusterboot.ssl.bundle}. The bundle must have a key store and a trust store.
 * Without a trust store, Java would trust all public certificate authorities.
 */
public final class ClusterTls {

	private static final String PROPERTY = "clusterboot.ssl.bundle";

	private final SslBundles bundles;

	private final String name;

	private final @Nullable String peerName;

	public ClusterTls(SslBundles bundles, @Nullable String name, @Nullable String peerName) {
		this.peerName = StringUtils.hasText(peerName) ? peerName.toLowerCase(Locale.ROOT) : null;
		if (this.peerName != null && !this.peerName.matches("[a-z0-9]+([.-]+[a-z0-9]+)*")) {
			throw new InvalidSettingException("clusterboot.ssl.peer-name", "'" + peerName + "' is not a DNS name");
		}
		if (name == null || name.isBlank()) {
			throw new InvalidSettingException(PROPERTY, "must be set when clusterboot.ssl.enabled is true");
		}
		this.bundles = bundles;
		this.name = name;
	}

	/**
	 * Return the current key and trust managers.
	 * @return the material
	 */
	public TlsMaterial material() {
		try {
			return material(this.bundles.getBundle(this.name));
		}
		catch (NoSuchSslBundleException ex) {
			List<String> names = this.bundles.getBundleNames();
			throw new InvalidSettingException(PROPERTY, "there is no SSL bundle named '" + this.name + "', "
					+ (names.isEmpty() ? "and no other one is configured" : "only " + names));
		}
	}

	/**
	 * Register a consumer that is called after each update of the bundle. If the updated
	 * bundle is invalid, this is logged and the consumer is not called.
	 * @param consumer receives the new key and trust managers
	 */
	public void onUpdate(Consumer<TlsMaterial> consumer) {
		this.bundles.addBundleUpdateHandler(this.name, (bundle) -> {
			try {
				consumer.accept(material(bundle));
				Loggers.NETWORK.info(
						"The SSL bundle '{}' was updated. New connections of the cluster use the new certificates",
						this.name);
			}
			catch (RuntimeException ex) {
				Loggers.NETWORK.error(
						"The update of the SSL bundle '{}' is invalid. The cluster continues to use the previous certificates. "
								+ "Correct the files before those expire or the application restarts",
						this.name, ex);
			}
		});
	}

	private TlsMaterial material(SslBundle bundle) {
		SslStoreBundle stores = bundle.getStores();
		if (stores.getKeyStore() == null) {
			throw new InvalidSettingException(PROPERTY, "the SSL bundle '" + this.name
					+ "' has no key store, which must hold the certificate of this member");
		}
		if (stores.getTrustStore() == null) {
			throw new InvalidSettingException(PROPERTY, "the SSL bundle '" + this.name
					+ "' has no trust store, which must hold the certificate authorities that members trust");
		}
		SslManagerBundle managers = bundle.getManagers();
		return new TlsMaterial(List.of(managers.getKeyManagers()), List.of(managers.getTrustManagers()), this.peerName);
	}

}
