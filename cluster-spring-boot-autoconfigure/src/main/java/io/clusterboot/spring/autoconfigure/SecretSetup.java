package io.clusterboot.spring.autoconfigure;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.secret.Secrets;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.Environment;

/**
 * Does the slow work for a shared secret in the background. The derivation of the keys
 * begins before the beans are created. TLS is set up only with the transport, because the
 * JDK reads its settings for TLS once, and beans of the application may change them.
 */
final class SecretSetup implements BeanFactoryPostProcessor, DisposableBean {

	/** Has a thread only while it has work. */
	private final ExecutorService executor = new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS,
			new LinkedBlockingQueue<>(), (task) -> new Thread(task, "cluster-secret"));

	private final Environment environment;

	private @Nullable Derivation early;

	SecretSetup(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		if (Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)) {
			return;
		}
		try {
			if (this.environment.containsProperty(ConfiguredSecrets.SECRET)) {
				Binder binder = Binder.get(this.environment);
				Secrets secrets = ConfiguredSecrets
					.of(binder.bindOrCreate("clusterboot.security", ClusterProperties.Security.class));
				String name = ClusterSettingsConfiguration
					.name(binder.bind("clusterboot.name", String.class).orElse(null), this.environment);
				this.early = (secrets != null) ? new Derivation(secrets, name, keys(secrets, name)) : null;
			}
		}
		catch (RuntimeException ex) {
			// the beans report what is still wrong then; the exception may show a secret
			Loggers.NETWORK.debug("The keys of the secret cannot be derived yet: {}", ex.getClass().getName());
		}
	}

	/** Derives again if the application has changed the secrets or the name meanwhile. */
	CompletableFuture<Secrets.Keys> keys(Secrets secrets, String clusterName) {
		Derivation early = this.early;
		this.early = null;
		return (early != null && early.secrets.equals(secrets) && early.clusterName.equals(clusterName)) ? early.keys
				: CompletableFuture.supplyAsync(() -> secrets.deriveKeys(clusterName), this.executor);
	}

	Executor executor() {
		return this.executor;
	}

	@Override
	public void destroy() throws InterruptedException {
		this.executor.shutdown();
		this.executor.awaitTermination(1, TimeUnit.MINUTES);
	}

	private record Derivation(Secrets secrets, String clusterName, CompletableFuture<Secrets.Keys> keys) {
	}

}
