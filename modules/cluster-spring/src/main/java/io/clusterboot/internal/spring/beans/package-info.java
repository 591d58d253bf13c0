/**
 * What several features need to know of the beans of an application, or of each other.
 * Features meet here, so that none uses the package of another.
 */
@NullMarked
package io.clusterboot.internal.spring.beans;

import org.jspecify.annotations.NullMarked;
