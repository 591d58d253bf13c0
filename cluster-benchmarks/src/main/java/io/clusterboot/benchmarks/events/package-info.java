/**
 * Measures messages from one publisher to several subscriber processes.
 * {@code EventsCommand} starts a {@code Deployment} of each {@code EventSystem}, whose
 * processes are {@code Participant}s. The same {@code Publisher} and {@code Subscriber}
 * run with all systems, and meet on a {@code Scoreboard}. A further system needs an
 * {@code EventClient}.
 */
@NullMarked
package io.clusterboot.benchmarks.events;

import org.jspecify.annotations.NullMarked;
