package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States that scheduled work belongs on each member, for example because it flushes a
 * local buffer, deletes local files or refreshes a local cache. Spring schedules the work
 * as usual, and the replica report does not list it.
 * <ul>
 * <li>On a {@link org.springframework.scheduling.annotation.Scheduled @Scheduled} method,
 * the annotation marks that method.</li>
 * <li>On a class, the annotation marks all {@code @Scheduled} methods of the class. The
 * annotation also marks each task of a
 * {@link org.springframework.scheduling.annotation.SchedulingConfigurer
 * SchedulingConfigurer} that is an instance of the class, or is written in the class as a
 * lambda, a method reference or an anonymous class.</li>
 * <li>On a listener method of a class with {@link OnOneMember @OnOneMember}, the
 * annotation states that the listener is meant to run on each member. Without the
 * annotation, such a listener fails the application's start.</li>
 * </ul>
 * If {@link OnOneMember @OnOneMember} applies to the same scheduled method or class, the
 * application does not start.
 * <p>
 * The replica report gives a configurer's task the id {@code task:<class>}, after the
 * class that contains the task's code. All lambdas in one class share that id, so give
 * each task a class of its own to treat them differently. If a task has its own
 * {@code toString}, the id contains the first word of that text instead, as in
 * {@code task:Export}. This annotation does not remove such a task from the report, so
 * add its id to {@code clusterboot.replica-report.accepted}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface OnEachMember {

}
