package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.EngineWarmUp;
import io.clusterboot.internal.secret.SharedSecret;
import io.clusterboot.internal.transport.grpc.GrpcTransport;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.NativeDetector;
import org.springframework.core.env.Environment;

/**
 * {@link ApplicationListener} that loads the classes of the cluster on a background
 * thread while the application starts, so that the start does not wait for them. With
 * seed nodes, this includes the classes for joining. With a secret, it first warms up the
 * derivation of keys. It runs once for each JVM.
 * <p>
 * It does nothing on a single processor, in a native image, on Spring Boot 3, while the
 * build processes the application ahead of time, with {@code clusterboot.enabled=false},
 * or if Spring Boot's system property {@code spring.backgroundpreinitializer.ignore} is
 * {@code true}.
 */
final class ClusterPreinitializingApplicationListener
		implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {

	private static final String IGNORE_PROPERTY = "spring.backgroundpreinitializer.ignore";

	private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

	private static final AtomicBoolean started = new AtomicBoolean();

	private final Runnable preloadTransport;

	private final Runnable preloadJoin;

	private final Runnable warmUpSecret;

	private final AtomicBoolean hasRun;

	ClusterPreinitializingApplicationListener() {
		this(ClusterPreinitializingApplicationListener::preloadTransport,
				ClusterPreinitializingApplicationListener::preloadJoin,
				ClusterPreinitializingApplicationListener::warmUpSecret, started);
	}

	ClusterPreinitializingApplicationListener(Runnable preloadTransport, Runnable preloadJoin, Runnable warmUpSecret,
			AtomicBoolean hasRun) {
		this.preloadTransport = preloadTransport;
		this.preloadJoin = preloadJoin;
		this.warmUpSecret = warmUpSecret;
		this.hasRun = hasRun;
	}

	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		Environment environment = event.getEnvironment();
		if (isEnabled(environment) && isSupported() && this.hasRun.compareAndSet(false, true)) {
			boolean hasSecret = environment.containsProperty(ConfiguredSecrets.SECRET);
			Runnable preload = hasSeedNodes(environment) ? this.preloadJoin : this.preloadTransport;
			Thread thread = new Thread(() -> {
				if (hasSecret) {
					this.warmUpSecret.run();
				}
				preload.run();
			}, "cluster-preinitializer");
			thread.setDaemon(true);
			thread.start();
		}
	}

	/** Invalid values are reported when {@link ClusterProperties} are bound. */
	private static boolean isEnabled(Environment environment) {
		return !"false".equalsIgnoreCase(environment.getProperty("clusterboot.enabled"));
	}

	private static boolean hasSeedNodes(Environment environment) {
		return environment.containsProperty("clusterboot.seed-nodes")
				|| environment.containsProperty("clusterboot.seed-nodes[0]");
	}

	private static boolean isSupported() {
		return Runtime.getRuntime().availableProcessors() > 1 && !NativeDetector.inNativeImage()
				&& !Boolean.getBoolean(IGNORE_PROPERTY) && !Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING)
				&& SpringBootVersionFilter.isSupported(SpringBootVersion.getVersion());
	}

	private static void warmUpSecret() {
		try {
			SharedSecret.warmUp();
		}
		catch (IllegalStateException ex) {
			Loggers.NETWORK.debug("The derivation of keys does not work, which will fail the start", ex);
		}
	}

	private static void preloadTransport() {
		warmUp().openNode();

	}

	private static void preloadJoin() {
		try {
			warmUp().formCluster(JOIN_TIMEOUT);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static EngineWarmUp warmUp() {
		return new EngineWarmUp(() -> new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		}));
	}

}
