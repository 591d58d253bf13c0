/**
 * Fits topics into the life cycle and the threads of a Spring application.
 */
@NullMarked
package io.clusterboot.internal.spring.topics;

import org.jspecify.annotations.NullMarked;
