package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.spring.jobs.LocalJob;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Spring's processor of {@link Scheduled @Scheduled} for an application without a
 * cluster. It schedules each method as usual, and runs those with {@code @OnOneMember} as
 * a {@link LocalJob}.
 */
public final class LocalSchedulingPostProcessor extends ScheduledAnnotationBeanPostProcessor {

	private final ThreadLocal<@Nullable String> beanName = new ThreadLocal<>();

	private final Map<String, Set<String>> methodsByName = new ConcurrentHashMap<>();

	private final Registrar registrar;

	private @Nullable ConfigurableListableBeanFactory beans;

	public LocalSchedulingPostProcessor() {
		this(new Registrar());
	}

	private LocalSchedulingPostProcessor(Registrar registrar) {
		super(registrar);
		this.registrar = registrar;
	}

	public static void install(ConfigurableListableBeanFactory beans) {
		// a test may have mocked the processor, so that no job runs
		if (!beans.containsSingleton(TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME)) {
			SchedulingGuardInstaller.install(beans, LocalSchedulingPostProcessor.class);
		}
	}

	@Override
	public void setBeanFactory(BeanFactory beanFactory) {
		super.setBeanFactory(beanFactory);
		this.beans = (ConfigurableListableBeanFactory) beanFactory;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		// an expression in a schedule can create another bean
		String outer = this.beanName.get();
		this.beanName.set(beanName);
		try {
			return super.postProcessAfterInitialization(bean, beanName);
		}
		finally {
			this.beanName.set(outer);
		}
	}

	@Override
	protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
		JobMethod outer = this.registrar.current.get();
		this.registrar.current.remove();
		try {
			super.processScheduled(scheduled, method, bean);
		}
		finally {
			this.registrar.current.set(outer);
		}
	}

	@Override
	protected Runnable createRunnable(Object bean, Method method, @Nullable String qualifier) {
		Runnable runnable = super.createRunnable(bean, method, qualifier);
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(this.beans);
		AnnotatedClass.Cover cover = AnnotatedClass.of(bean)
			.cover(method, beans, Objects.requireNonNullElse(this.beanName.get(), ""));
		if (cover == null || !(runnable instanceof ScheduledMethodRunnable call)) {
			return runnable;
		}
		String name = cover.annotation().value().isBlank() ? cover.place() : cover.annotation().value();
		Set<String> methods = this.methodsByName.computeIfAbsent(name, (first) -> ConcurrentHashMap.newKeySet());
		methods.add(method.getName());
		// a placeholder may be defined only where the cluster is enabled
		JobMethod job = new JobMethod(call, new LocalJob(() -> beans.resolveEmbeddedValue(name)
				+ ((cover.ofClass() || methods.size() > 1) ? "." + method.getName() : "")));
		this.registrar.current.set(job);
		return job;
	}

	/** ShedLock and tracing agents recognize a method by the class of its task. */
	private static final class JobMethod extends ScheduledMethodRunnable {

		private final ScheduledMethodRunnable call;

		private final LocalJob job;

		private JobMethod(ScheduledMethodRunnable call, LocalJob job) {
			super(call.getTarget(), call.getMethod());
			this.call = call;
			this.job = job;
		}

		@Override
		public void run() {
			this.job.run(this.call);
		}

		@Override
		public @Nullable String getQualifier() {
			return this.call.getQualifier();
		}

	}

	/** Lets a job follow the trigger that Spring has made of its annotation. */
	private static final class Registrar extends ScheduledTaskRegistrar {

		/** The job whose annotation is being processed. */
		@SuppressWarnings("ThreadLocalUsage") // each context has one registrar
		private final ThreadLocal<@Nullable JobMethod> current = new ThreadLocal<>();

		@Override
		public @Nullable ScheduledTask scheduleCronTask(CronTask task) {
			JobMethod method = this.current.get();
			if (method == null) {
				return super.scheduleCronTask(task);
			}
			Trigger followed = method.job.follow(task.getTrigger());
			return super.scheduleCronTask(new CronTask(method, new CronTrigger(task.getExpression()) {

				@Override
				public @Nullable Instant nextExecution(TriggerContext context) {
					return followed.nextExecution(context);
				}

			}));
		}

	}

}
