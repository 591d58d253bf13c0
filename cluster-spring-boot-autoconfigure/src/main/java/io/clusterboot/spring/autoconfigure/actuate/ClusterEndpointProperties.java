package io.clusterboot.spring.autoconfigure.actuate;

import java.util.Set;

import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the {@link ClusterEndpoint}.
 *
 * @param showValues When to show the application's values, such as exceptions, lock
 * names, entity ids and metadata. A request to the cluster port counts as authorized if
 * it uses the secret or a certificate.
 * @param roles Roles used to determine whether a user is authorized to be shown the
 * application's values. When empty, all authenticated users are authorized.
 */
@ConfigurationProperties("management.endpoint.cluster")
public record ClusterEndpointProperties(@DefaultValue("when-authorized") Show showValues,
		@DefaultValue Set<String> roles) {

}
