/**
 * Micrometer observations of messages and topics, which measure their duration and
 * propagate a trace to other members.
 * <p>
 * {@code ClusterMessageObservation} lists the observations of messages, and
 * {@code MicrometerMessageObserver} creates them. To change their names or tags, declare
 * a {@code ClusterSendObservationConvention} or a
 * {@code ClusterHandleObservationConvention}. The observations of topics have a
 * {@code TopicPublishContext} or a {@code TopicReceiveContext}.
 */
@NullMarked
package io.clusterboot.spring.observation;

import org.jspecify.annotations.NullMarked;
