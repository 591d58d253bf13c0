package io.clusterboot.spring.autoconfigure.websocket;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for STOMP messages that reach all
 * members.
 */
@AutoConfiguration(after = ClusterTopicsAutoConfiguration.class)
public final class ClusterWebSocketAutoConfiguration {

}
