package io.clusterboot.spring.autoconfigure;

import java.net.InetAddress;
import java.util.List;

import io.clusterboot.internal.spring.membership.address.OwnAddress;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The settings after the node has looked for itself among the seed nodes.
 *
 * @param settings the settings
 * @param seedEntry the entry that a lookup has made the address; null if there is none
 * @param furtherAddresses the addresses to listen on in addition to the bind host
 */
record ResolvedSettings(ClusterSettings settings, @Nullable OwnAddress seedEntry, List<InetAddress> furtherAddresses) {

	static ResolvedSettings of(ClusterSettings settings, OwnAddress own, boolean defaultBindHost) {
		List<InetAddress> listenOn = own.listenOn();
		if (listenOn.isEmpty()) {
			return unchanged(settings);
		}
		ClusterSettings.Builder builder = settings.toBuilder().address(own.address());
		if (!defaultBindHost) {
			return new ResolvedSettings(builder.build(), own, List.of());
		}
		return new ResolvedSettings(builder.bindHost(listenOn.get(0).getHostAddress()).build(), own,
				listenOn.subList(1, listenOn.size()));
	}

	static ResolvedSettings unchanged(ClusterSettings settings) {
		return new ResolvedSettings(settings, null, List.of());
	}

}
