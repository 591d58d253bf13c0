/**
 * Micrometer observations of messages and topics, and the conventions that name them.
 */
@NullMarked
package io.clusterboot.spring.observation;

import org.jspecify.annotations.NullMarked;
