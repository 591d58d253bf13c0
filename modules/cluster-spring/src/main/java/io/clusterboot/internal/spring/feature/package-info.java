/**
 * The interfaces through which the module of a feature adds itself to an application,
 * which therefore names no class of a feature. The page "Architecture" lists them.
 */
@NullMarked
package io.clusterboot.internal.spring.feature;

import org.jspecify.annotations.NullMarked;
