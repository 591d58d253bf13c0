/**
 * What this project needs of Spring beyond its public API. A patch release of Spring may
 * change all of it, so no other package reaches for it by itself.
 */
@NullMarked
package io.clusterboot.internal.spring.compatibility;

import org.jspecify.annotations.NullMarked;
