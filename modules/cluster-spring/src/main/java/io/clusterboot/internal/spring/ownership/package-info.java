/**
 * Beans and scheduled methods that run on one member. Spring never gets the chance to run
 * them: {@link io.clusterboot.internal.spring.ownership.GuardedSchedulingPostProcessor}
 * keeps their schedules from its scheduler, {@code LifecycleGuard} hides their beans from
 * its lifecycle processor, and
 * {@link io.clusterboot.internal.spring.ownership.SingletonBeanPostProcessor} fails the
 * start if an annotation has neither guard. {@code TaskConfigurer} adds the tasks that
 * code has named.
 * <p>
 * {@link io.clusterboot.internal.spring.ownership.Singletons} claims the key of each
 * name. While this member owns it, a {@code Singleton} runs its {@code OwnedBean}s and
 * {@link io.clusterboot.internal.spring.jobs.SingletonJobs}. The locks of these classes
 * are taken in this order, then that of a job, and that of its run last.
 */
@NullMarked
package io.clusterboot.internal.spring.ownership;

import org.jspecify.annotations.NullMarked;
