package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.clusterboot.InvalidAddressException;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.spring.membership.ClusterTls;
import io.clusterboot.internal.spring.membership.DefaultQuorumMode;
import io.clusterboot.internal.spring.membership.address.LocalMachine;
import io.clusterboot.internal.spring.membership.address.LoopbackSeedException;
import io.clusterboot.internal.spring.membership.address.NonLoopbackAddress;
import io.clusterboot.internal.spring.membership.address.OwnAddress;
import io.clusterboot.internal.spring.membership.address.OwnSeedSearch;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import io.clusterboot.settings.FailureDetectorSettings;
import io.clusterboot.settings.QuorumSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * Configuration that maps {@link ClusterProperties} to {@link ClusterSettings}.
 */
@Configuration(proxyBeanMethods = false)
class ClusterSettingsConfiguration {

	private static final String LOOPBACK = "127.0.0.1";

	@Bean
	@ConfigurationPropertiesBinding
	static PropertyConverter clusterPropertyConverter(Environment environment) {
		return new PropertyConverter(environment);
	}

	@Bean
	@ConditionalOnMissingBean(ClusterSettings.class)
	ResolvedSettings clusterResolvedSettings(ClusterProperties properties, Environment environment,
			ObjectProvider<ClusterSettingsCustomizer> customizers, ObjectProvider<SslBundles> bundles,
			ObjectProvider<DefaultQuorumMode> defaultMode) {
		NodeAddress address = address(properties, environment);
		ClusterSettings settings = settings(properties, address, environment, customizers, defaultMode);
		if (StringUtils.hasText(properties.host()) || !settings.address().equals(address)) {
			return ResolvedSettings.unchanged(settings);
		}
		ClusterProperties.Ssl ssl = properties.ssl();
		Predicate<String> certified = (host) -> !ssl.isActive()
				|| new ClusterTls(bundles.getObject(), ssl.bundle(), ssl.peerName()).material().covers(host);
		boolean defaultBindHost = bindHost(properties) == null && settings.bindHost().equals(address.host());
		try {
			OwnAddress own = new OwnSeedSearch(new LocalMachine()).find(address, settings.seedNodes(),
					defaultBindHost ? null : settings.bindHost(), certified);
			return ResolvedSettings.of(settings, own, defaultBindHost);
		}
		catch (LoopbackSeedException ex) {
			throw new InsecureClusterException("clusterboot.seed-nodes", ex.host());
		}
	}

	@Bean
	@ConditionalOnMissingBean
	ClusterSettings clusterSettings(ResolvedSettings resolved) {
		return resolved.settings();
	}

	private ClusterSettings settings(ClusterProperties properties, NodeAddress address, Environment environment,
			ObjectProvider<ClusterSettingsCustomizer> customizers, ObjectProvider<DefaultQuorumMode> defaultMode) {
		ClusterSettings.Builder builder = ClusterSettings.builder();
		builder.name(name(properties.name(), environment));
		builder.address(address);
		builder.roles(properties.roles());
		builder.metadata(properties.metadata());
		builder.minMembers(properties.minMembers());
		builder.minMembersByRole(properties.minMembersByRole());
		builder.weaklyUpAfter(properties.weaklyUpAfter());
		builder.seedNodes(properties.seedNodes());
		builder.formationTimeout(properties.formationTimeout());
		builder.joinTimeout(properties.joinTimeout());
		builder.timeoutFactor(properties.timeoutFactor());
		builder.formerTimeoutFactor(properties.formerTimeoutFactor());
		builder.onRemoved(properties.onRemoved());
		builder.onForeignCluster(properties.onForeignCluster());
		builder.failureDetector(failureDetector(properties.failureDetector()));
		builder.quorum(quorum(properties.quorum(), environment));
		builder.downing(downing(properties.downing()));
		PropertyMapper map = PropertyMapper.get();
		map.from(Binder.get(environment).bindOrCreate("clusterboot", ClusterShutdownProperties.class).leaveTimeout())
			.to(builder::shutdownTimeout);
		map.from(bindHost(properties)).to(builder::bindHost);
		map.from(properties.bindPort()).to(builder::bindPort);
		map.from(properties.appVersion())
			.orFrom(() -> environment.getProperty("spring.application.version"))
			.to(builder::appVersion);
		customizers.orderedStream().forEach((customizer) -> customizer.customize(builder));
		defaultMode.ifAvailable((mode) -> mode.review(builder));
		return builder.build();
	}

	static String name(@Nullable String configured, Environment environment) {
		if (configured != null) {
			return configured;
		}
		String applicationName = environment.getProperty("spring.application.name");
		return StringUtils.hasText(applicationName) ? applicationName : "cluster";
	}

	private NodeAddress address(ClusterProperties properties, Environment environment) {
		int port = properties.port();
		if (port < 0 || port > 65535) {
			throw new InvalidSettingException("clusterboot.port",
					port + " is out of range, it must be between 0 and 65535");
		}
		if (StringUtils.hasText(properties.host())) {
			return configuredAddress(properties.host(), port);
		}
		boolean open = ConfiguredSecrets.of(properties) != null || properties.ssl().isActive()
				|| properties.security().insecure();
		List<String> networks = Binder.get(environment)
			.bind(NonLoopbackAddress.PREFERRED_NETWORKS, Bindable.listOf(String.class))
			.orElse(List.of());
		String siteAddress = (open || !networks.isEmpty()) ? NonLoopbackAddress.find(networks) : null;
		if (!open && siteAddress != null) {
			throw new InvalidSettingException(NonLoopbackAddress.PREFERRED_NETWORKS,
					"other machines can reach " + siteAddress
							+ ", so set clusterboot.security.secret, an SSL bundle or clusterboot.security.insecure");
		}
		return new NodeAddress((siteAddress != null) ? siteAddress : LOOPBACK, port);
	}

	private NodeAddress configuredAddress(String text, int port) {
		String host = withoutBrackets(text);
		if (host.matches("([^:]+|\\[.*]):[0-9]+")) {
			throw new InvalidSettingException("clusterboot.host",
					"'" + host + "' contains a port, which belongs in clusterboot.port");
		}
		try {
			return new NodeAddress(host, port);
		}
		catch (InvalidAddressException ex) {
			throw new InvalidSettingException("clusterboot.host", "'" + host + "' is not a host name or an IP address");
		}
	}

	private @Nullable String bindHost(ClusterProperties properties) {
		return StringUtils.hasText(properties.bindHost()) ? withoutBrackets(properties.bindHost()) : null;
	}

	private String withoutBrackets(String host) {
		return host.trim().replaceFirst("^\\[(.*)]$", "$1");
	}

	private FailureDetectorSettings failureDetector(ClusterProperties.FailureDetector properties) {
		return FailureDetectorSettings.builder()
			.heartbeatInterval(properties.heartbeatInterval())
			.threshold(properties.threshold())
			.acceptablePause(properties.acceptablePause())
			.minDeviation(properties.minDeviation())
			.observers(properties.observers())
			.reachability(properties.reachability())
			.localHealth(properties.localHealth())
			.build();
	}

	private QuorumSettings quorum(ClusterProperties.Quorum properties, Environment environment) {
		QuorumSettings.Builder builder = QuorumSettings.builder()
			.mode(properties.mode())
			.expireAfter(properties.expireAfter().after())
			.keysAfterExpiry(properties.keysAfterExpiry())
			.longLease(properties.longLease());
		// The default value does not apply if votes never expire, but the same value does
		// if it is set.
		if (!properties.crashExpireAfter().equals(QuorumSettings.DEFAULT.crashExpireAfter())
				|| Binder.get(environment).bind("clusterboot.quorum.crash-expire-after", Duration.class).isBound()) {
			builder.crashExpireAfter(properties.crashExpireAfter());
		}
		return builder.build();
	}

	private DowningSettings downing(ClusterProperties.Downing properties) {
		return DowningSettings.builder()
			.stableAfter(properties.stableAfter())
			.crashStableAfter(properties.crashStableAfter())
			.downIndirectlyConnected(properties.downIndirectlyConnected())
			.build();
	}

}
