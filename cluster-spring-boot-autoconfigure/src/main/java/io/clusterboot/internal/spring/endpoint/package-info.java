/**
 * What a feature needs to answer requests to the endpoint. A {@link FeatureQuery} has a
 * path, asks the members through a {@link Survey}, and marks the fields of its answer
 * that are {@link Harmless}.
 */
@NullMarked
package io.clusterboot.internal.spring.endpoint;

import org.jspecify.annotations.NullMarked;
