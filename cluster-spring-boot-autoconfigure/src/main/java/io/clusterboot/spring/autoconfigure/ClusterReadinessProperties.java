package io.clusterboot.spring.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the readiness of the application.
 *
 * @param ownership Whether the application becomes ready only when locks and entities
 * work.
 */
@ConfigurationProperties("clusterboot.readiness")
public record ClusterReadinessProperties(@DefaultValue("false") boolean ownership) {

}
