/**
 * The members as service instances of Spring Cloud.
 */
@NullMarked
package io.clusterboot.internal.spring.discovery;

import org.jspecify.annotations.NullMarked;
