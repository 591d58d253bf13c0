package io.clusterboot.spring.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the readiness of the application.
 *
 * @param ownership Whether a starting application becomes ready only when locks and
 * entities work. Enable it if most requests need locks or entities, so that a new member
 * gets no requests that would have to wait.
 */
@ConfigurationProperties("clusterboot.readiness")
public record ClusterReadinessProperties(@DefaultValue("false") boolean ownership) {

}
