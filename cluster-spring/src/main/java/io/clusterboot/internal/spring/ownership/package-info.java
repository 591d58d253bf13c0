/**
 * Beans and scheduled methods that run on one member.
 */
@NullMarked
package io.clusterboot.internal.spring.ownership;

import org.jspecify.annotations.NullMarked;
