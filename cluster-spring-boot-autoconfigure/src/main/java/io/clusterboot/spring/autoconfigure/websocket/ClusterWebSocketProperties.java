package io.clusterboot.spring.autoconfigure.websocket;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for STOMP messages between members.
 *
 * @param destinations Patterns of the STOMP destinations whose messages reach the
 * browsers of all members with the same application name.
 */
@ConfigurationProperties("clusterboot.websocket")
public record ClusterWebSocketProperties(@DefaultValue List<String> destinations) {

}
