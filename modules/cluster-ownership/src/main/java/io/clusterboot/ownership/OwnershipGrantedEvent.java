package io.clusterboot.ownership;

/**
 * Published when this member has become the owner of a singleton, and is about to start
 * the work.
 * <p>
 * For a job or a bean with {@code @OnOneMember}, {@code key} is the name in that
 * annotation, and the event comes before the bean's {@code start()}. For a Spring
 * Integration role, {@code key} is {@code role:} followed by the name of the role.
 *
 * @param key the name of the singleton
 * @param token the fencing token
 */
public record OwnershipGrantedEvent(String key, long token) {
}
