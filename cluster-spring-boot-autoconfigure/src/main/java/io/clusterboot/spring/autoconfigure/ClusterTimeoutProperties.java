package io.clusterboot.spring.autoconfigure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for a change of the timeout factor.
 *
 * @param formerTimeoutFactor Value that 'clusterboot.timeout-factor' had before you
 * lowered it. Set this property in the update that lowers the factor, if all seed nodes
 * restart at once. The restarted seed nodes then wait for work that still runs with the
 * longer timeouts. Remove the property in a later update.
 */
@ConfigurationProperties("clusterboot")
public record ClusterTimeoutProperties(@DefaultValue("1") int formerTimeoutFactor) {
}
