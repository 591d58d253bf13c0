package io.clusterboot.spring.autoconfigure;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.Environment;

/**
 * {@link Converter} from {@code host:port} to {@link NodeAddress}. A missing port is
 * {@code clusterboot.port}, and an empty text is no address.
 */
final class NodeAddressConverter implements Converter<String, @Nullable NodeAddress> {

	private final Environment environment;

	NodeAddressConverter(Environment environment) {
		this.environment = environment;
	}

	@Override
	@SuppressWarnings("NullAway") // does not see the nullable type argument
	public @Nullable NodeAddress convert(String source) {
		if (source.isBlank()) {
			return null;
		}
		int port = Binder.get(this.environment)
			.bind("clusterboot.port", Integer.class)
			.orElse(ClusterSettings.DEFAULT_PORT);
		// a free port that this node picks is not that of another node
		return (port != 0) ? NodeAddress.parse(source, port) : NodeAddress.parse(source);
	}

}
