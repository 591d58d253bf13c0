package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets only one member of the cluster run a scheduled method or a bean. If this member
 * leaves, crashes or can no longer be reached, another one takes over.
 * <ul>
 * <li>On a {@link org.springframework.scheduling.annotation.Scheduled @Scheduled} method,
 * it runs the method on one member.</li>
 * <li>On a bean that implements {@link org.springframework.context.SmartLifecycle
 * SmartLifecycle}, it starts the bean on one member. If the member has to give it up, it
 * stops the bean.</li>
 * <li>On any class, it also applies to all {@code @Scheduled} methods of the class, which
 * then run on the same member. Its listeners run on each member.</li>
 * </ul>
 * If the annotation cannot keep the work to one member, the application does not start. A
 * call of the method by the application is an ordinary call. A scheduled run can read its
 * {@link JobRun}. If {@code clusterboot.enabled} is {@code false}, each replica does the
 * work.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface OnOneMember {

	/**
	 * The name that the members agree on. It may contain placeholders. Methods and beans
	 * with the same name run on the same member.
	 * @return the name; by default that of the class, followed by that of the method if
	 * the annotation is on a scheduled method
	 */
	String value() default "";

	/**
	 * The role that a member must have to run the method or the bean. It may contain
	 * placeholders.
	 * @return the role; any member by default
	 */
	String role() default "";

	/**
	 * What happens to a scheduled run that a crash has interrupted.
	 * @return whether the next member repeats it
	 */
	AfterCrash afterCrash() default AfterCrash.SKIP;

	/**
	 * The time after which a scheduled run is interrupted, such as {@code 2h}. Until then
	 * it is not reported as slow. Reactive work is not cancelled. It may contain
	 * placeholders.
	 * @return the time; by default {@code clusterboot.watchdog.max-run-time}
	 */
	String maxRunTime() default "";

}
