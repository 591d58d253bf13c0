package io.clusterboot.internal.spring.schedule;

import java.time.Instant;

/**
 * One {@code @Scheduled} annotation of one bean on this member.
 *
 * @param method the name of the method
 * @param bean the name of the bean, different for each bean with this method
 * @param policy the rules of its trigger
 * @param appeared since when this member has had it
 */
public record Schedule(String method, String bean, SchedulePolicy policy, Instant appeared) {
}
