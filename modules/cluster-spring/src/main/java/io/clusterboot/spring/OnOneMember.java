package io.clusterboot.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets only one member of the cluster run a scheduled method or a bean. If that member,
 * the owner, leaves, crashes or becomes unreachable, another member takes over.
 * <ul>
 * <li>On a {@link org.springframework.scheduling.annotation.Scheduled @Scheduled} method,
 * the annotation runs the method on one member.</li>
 * <li>On a bean that implements {@link org.springframework.context.SmartLifecycle
 * SmartLifecycle}, the annotation starts the bean on one member. That member stops the
 * bean when it has to give the bean up.</li>
 * <li>On any class, the annotation also applies to all {@code @Scheduled} methods of the
 * class, which then run on the same member.</li>
 * </ul>
 * If the annotation cannot keep the work to one member, the application does not start. A
 * scheduled run can read its {@link JobRun}. If {@code clusterboot.enabled} is
 * {@code false}, each process of your application does the work.
 * <h2>What is guarded</h2>
 * <p>
 * Only one member makes the scheduled calls and the calls of {@code start()} and
 * {@code stop()}, whichever Java agents, proxies, bean scopes and schedulers you use. The
 * application does not start in these cases:
 * <ul>
 * <li>The annotation is on a method that has neither {@code @Scheduled} nor
 * {@code @Bean}. For {@code start()} and {@code stop()}, annotate the class or its
 * {@code @Bean} method.</li>
 * <li>A scheduled method is {@code @Async}, or returns a {@code Future} or a
 * {@code CompletionStage}, so that the cluster could not tell when a run is over.</li>
 * <li>A scheduled method is also a listener, a runner, or an init or destroy method,
 * which Spring would call on each member. Move that code to a method of its own.</li>
 * <li>An annotated class has a listener, or is a runner or a
 * {@code SchedulingConfigurer}, which Spring calls on each member. If you intend that,
 * put {@link OnEachMember @OnEachMember} on the method. A listener for
 * {@code OwnershipGrantedEvent} or {@code OwnershipRevokedEvent} does not need
 * {@code @OnEachMember}.</li>
 * </ul>
 * <p>
 * The init and destroy methods of an annotated class run on each member. If
 * {@code @EnableScheduling} is missing, the application starts with a warning, and its
 * jobs do not run.
 * <h2>Direct calls</h2>
 * <p>
 * If the application calls a scheduled method through its bean, the call waits until no
 * run and no other call of the job is in progress on any member. No run starts during
 * such a direct call. If the wait times out, the call throws a
 * {@link io.clusterboot.ownership.LockNotAcquiredException}. A run can call the job's
 * method itself, but must not wait for another thread that calls the method.
 * <p>
 * A direct call is guarded only if the bean has a proxy and the method is not reactive.
 * Cluster Boot adds a proxy if each field of the bean is final, or private and injected.
 * Any other call runs without waiting. So does a call from an init or destroy method, or
 * from {@code start()} or {@code stop()} of a bean with the same {@code @OnOneMember}
 * name.
 * <h2>Schedules</h2>
 * <ul>
 * <li>A method with several {@code @Scheduled} annotations is one job, so the runs of its
 * schedules never overlap.</li>
 * <li>If several beans have the same scheduled method, each bean is a separate job with
 * its own runs.</li>
 * <li>An {@code initialDelay} counts from the start of the first member that runs the job
 * with this value. Later deployments do not restart the delay, unless they change the
 * value.</li>
 * <li>If the owner of a job with a {@code fixedRate} or a {@code fixedDelay} crashes, the
 * next run keeps its planned time, provided that the interval is a minute or more and the
 * last run had ended. Otherwise the next owner first waits one full interval, because the
 * last run may have been a moment ago.</li>
 * <li>If a deployment changes a {@code fixedRate} or a {@code fixedDelay}, the new
 * interval counts from the last run of the job.</li>
 * <li>A job that one deployment removes and another restores keeps its schedule for only
 * one interval. If you restore a job with a {@code fixedDelay} of one hour within that
 * hour, the delay counts from its last run. If you restore the job later, it runs at
 * once, or after its {@code initialDelay}.</li>
 * <li>When daylight saving time changes, a frequent cron expression has no runs in the
 * hour that is skipped, and runs in both occurrences of the hour that is repeated. An
 * expression is frequent if its minute field has an asterisk, a step or a range, or if
 * its hour field starts with an asterisk or {@code 0/}, or covers the whole day. Any
 * other expression runs exactly once for each time of day that it names.</li>
 * <li>An extra run from {@code clusterctl run} does not change the schedule. A scheduled
 * run that becomes due during the extra run starts when the extra run has ended.</li>
 * <li>A paused job with only an {@code initialDelay} does not lose its single run, which
 * waits until you resume the job.</li>
 * <li>A job in a {@code @RefreshScope} bean continues in the bean's new instance after a
 * refresh.</li>
 * </ul>
 * <h2>Reactive and suspending methods</h2>
 * <p>
 * A method that returns a {@code Mono}, a {@code Flux} or a Kotlin {@code Flow}, or that
 * suspends, is called anew for each run. The run lasts until the returned work completes,
 * and occupies a thread of the scheduler for that time. Add a thread to
 * {@code spring.task.scheduling.pool.size} for each such job that must not delay the
 * others.
 * <p>
 * When the member shuts down or loses the leader, a reactive run is cancelled at the
 * point at which a blocking run would be interrupted. The run's work must then end within
 * 1.5 s, or the work can overlap with a run on the next owner. Cancelling the job's
 * {@code ScheduledTask} prevents further runs, but does not end a reactive run that is in
 * progress.
 * <h2>Lifecycle beans</h2>
 * <ul>
 * <li>If {@code isRunning()} returns {@code true} before the bean was started, the
 * application does not start, because each member would do the work.</li>
 * <li>The member that has started the bean calls {@code stop()} even if
 * {@code isRunning()} returns {@code false}. If {@code stop()} throws an exception and
 * the bean is still running, the member retries {@code stop()}, and remains the bean's
 * owner until a call succeeds.</li>
 * <li>If the bean depends on plain {@code Lifecycle} beans, the member starts those beans
 * first. Those beans keep running until the application context stops, even if the
 * annotated bean moves to another member.</li>
 * <li>Two beans of one annotated class have the same name, and run on the same member. To
 * separate them, annotate their {@code @Bean} methods instead.</li>
 * <li>If an annotated {@code FactoryBean} and the object that it creates both implement
 * {@code Lifecycle}, both are started on the same member.</li>
 * </ul>
 * <p>
 * A member gives up its jobs and annotated beans while its application context is paused
 * or stopped, and other members take over. The member stays in the cluster, and can get
 * work again when the context starts.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ ElementType.TYPE, ElementType.METHOD })
public @interface OnOneMember {

	/**
	 * The name that identifies the work on all members. Without a name, the application
	 * does not start. The value may contain placeholders. Methods and beans with the same
	 * name run on the same member. Do not change the name later, because an old and a new
	 * member would both do the work during the rolling update.
	 * <p>
	 * A job is listed under this name, such as {@code invoices}. If the annotation is on
	 * the class, or several methods share the name, the name of the method is appended,
	 * as in {@code invoices.send}. If several beans have the method, the name of the bean
	 * follows in brackets, as in {@code invoices.send[euInvoices]}.
	 * @return the name
	 */
	String value() default "";

	/**
	 * The role that a member must have to run the method or the bean. The value may
	 * contain placeholders.
	 * @return the role; any member by default
	 */
	String role() default "";

	/**
	 * Whether other applications in the cluster may have different code under this name.
	 * Only one application's code then runs at a time. Without this attribute, the
	 * application that starts later is refused, unless both applications have the same
	 * classes and methods under the name. Only one of the two applications needs to set
	 * the attribute.
	 * @return whether the name is shared on purpose
	 */
	boolean shared() default false;

	/**
	 * What happens to a scheduled run that a crash has interrupted.
	 * @return whether the next owner repeats the run
	 */
	AfterCrash afterCrash() default AfterCrash.SKIP;

	/**
	 * The time after which a scheduled run is interrupted, such as {@code 2h}. A run is
	 * not reported as slow before this time. A reactive run that exceeds the time is not
	 * cancelled. The value may contain placeholders.
	 * @return the time; by default {@code clusterboot.watchdog.max-run-time}
	 */
	String maxRunTime() default "";

}
