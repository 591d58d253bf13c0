/**
 * Measures messages from one publisher to several subscriber processes.
 * {@code EventsCommand} starts the {@code Participant}s of each system. The same
 * {@code Publisher} and {@code Subscriber} run with all systems, and meet on a
 * {@code Scoreboard}. A further system needs an {@code EventClient}.
 */
@NullMarked
package io.clusterboot.benchmarks.events;

import org.jspecify.annotations.NullMarked;
