package io.clusterboot.spring.autoconfigure;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.spring.beans.ConditionalOnUse;
import io.clusterboot.internal.spring.membership.ClusterTls;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.settings.ClusterSettings;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.unit.DataSize;

/**
 * Configuration of the gRPC transport. It uses mutual TLS if a secret or an SSL bundle is
 * configured.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(Transport.class)
@ImportRuntimeHints(ClusterTransportConfiguration.WireRuntimeHints.class)
class ClusterTransportConfiguration {

	private static final String MAX_PAYLOAD_SIZE = "clusterboot.messaging.max-payload-size";

	private static final String DIRECT_WRITES = "clusterboot.direct-writes";

	@Bean
	@ConditionalOnUse(properties = ConfiguredSecrets.SECRET)
	static SecretSetup clusterSecretSetup(Environment environment) {
		return new SecretSetup(environment);
	}

	@Bean
	GrpcTransport clusterTransport(ClusterProperties properties, ClusterSettings settings, SslBundles bundles,
			Environment environment, ObjectProvider<SecretSetup> earlySetup,
			ObjectProvider<ResolvedSettings> resolvedSettings,
			ObjectProvider<ClusterServerCustomizer> serverCustomizers,
			ObjectProvider<ClusterChannelCustomizer> channelCustomizers) {
		Secrets secrets = ConfiguredSecrets.of(properties);
		SecretSetup setup = earlySetup.getIfAvailable(() -> new SecretSetup(environment));
		ClusterTls tls = properties.ssl().isActive()
				? new ClusterTls(bundles, properties.ssl().bundle(), properties.ssl().peerName()) : null;
		ResolvedSettings resolved = resolvedSettings.getIfAvailable(() -> ResolvedSettings.unchanged(settings));
		TlsMaterial certificates = (tls != null) ? tls.material() : null;
		if (secrets == null && certificates == null && !properties.security().insecure()) {
			LoopbackAddressCheck.requireLoopback(settings, resolved.seedEntry());
		}
		Consumer<NettyServerBuilder> servers = (server) -> {
			resolved.furtherAddresses()
				.forEach((address) -> server.addListenAddress(new InetSocketAddress(address, settings.bindPort())));
			serverCustomizers.orderedStream().forEach((customizer) -> customizer.customize(server));
		};
		Consumer<NettyChannelBuilder> channels = (channel) -> channelCustomizers.orderedStream()
			.forEach((customizer) -> customizer.customize(channel));
		boolean directWrites = Binder.get(environment).bind(DIRECT_WRITES, Boolean.class).orElse(true);
		int payloadBytes = maxPayloadBytes(environment);
		GrpcTransport transport = (secrets != null) ? new GrpcTransport(setup.keys(secrets, settings.name()),
				setup.executor(), servers, channels, payloadBytes)
				: new GrpcTransport(certificates, servers, channels, payloadBytes);
		if (!directWrites || serverCustomizers.stream().findAny().isPresent()
				|| channelCustomizers.stream().findAny().isPresent()) {
			transport.disableDirectWrites();
		}
		if (tls != null) {
			tls.onUpdate(transport::reload);
		}
		return transport;
	}

	/** Values out of range are reported by {@link MessagingSettings}. */
	private static int maxPayloadBytes(Environment environment) {
		return Binder.get(environment)
			.bind(MAX_PAYLOAD_SIZE, DataSize.class)
			.map((size) -> (int) Math.min(MessagingSettings.MAX_PAYLOAD_BYTES, Math.max(0, size.toBytes())))
			.orElse(GrpcTransport.PAYLOAD_BYTES);
	}

	/**
	 * Hints for the messages of all protocols. The lite runtime of protobuf finds their
	 * fields by name.
	 */
	static final class WireRuntimeHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(
					false);
			scanner.setResourceLoader(new DefaultResourceLoader(classLoader));
			scanner.addIncludeFilter((type, types) -> "com.google.protobuf.GeneratedMessageLite"
				.equals(type.getClassMetadata().getSuperClassName()));
			for (BeanDefinition message : scanner.findCandidateComponents("io.clusterboot.internal.**.v?")) {
				hints.reflection()
					.registerType(TypeReference.of(String.valueOf(message.getBeanClassName())),
							(hint) -> hint.withMembers(MemberCategory.ACCESS_DECLARED_FIELDS)
								.withMethod("parser", List.of(), ExecutableMode.INVOKE));
			}
		}

	}

}
