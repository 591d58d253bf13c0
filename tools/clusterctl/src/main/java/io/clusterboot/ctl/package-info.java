/**
 * The command line. {@code Clusterctl} has the commands, {@code Node} calls the endpoint
 * of a node, and {@code Report} formats its answers.
 */
@NullMarked
package io.clusterboot.ctl;

import org.jspecify.annotations.NullMarked;
