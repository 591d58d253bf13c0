package io.clusterboot.internal.ownership;

/**
 * What the leader knows about the time before it granted a lock.
 *
 * @param millis for how long no process has held the lock
 * @param heldBefore whether a process held it before that time; otherwise the leader
 * knows nothing earlier
 */
public record Vacancy(long millis, boolean heldBefore) {
}
