package io.clusterboot.ownership;

/**
 * This member has become the owner of a key, and is about to start its work.
 * <p>
 * For a job or a bean with {@code @OnOneMember}, the key is the name in that annotation,
 * and the event comes before the bean's {@code start()}. For a role of Spring
 * Integration, the key is {@code role:} followed by the name of the role.
 *
 * @param key the key
 * @param token the fencing token
 */
public record OwnershipGrantedEvent(String key, long token) {
}
