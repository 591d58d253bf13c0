/**
 * The command-line tool {@code clusterctl}. {@code Clusterctl} has the commands,
 * {@code Node} calls the endpoint of a member, and {@code Report} formats the endpoint's
 * answers.
 */
@NullMarked
package io.clusterboot.ctl;

import org.jspecify.annotations.NullMarked;
