package io.clusterboot.internal.spring.ownership;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.compatibility.SpringInternal;
import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaCheck;
import io.clusterboot.spring.OnEachMember;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.util.ClassUtils;

/**
 * Finds the tasks that configurers have added to Spring's registrar. Spring reveals only
 * the {@code toString} of a task, which usually begins with the class that has its code.
 */
public final class TaskCheck implements ReplicaCheck {

	/** What follows the name of that class, and may differ with each start. */
	private static final Pattern SUFFIX = Pattern
		.compile("(?s)(\\$\\$Lambda|\\$\\d|[^\\p{javaJavaIdentifierPart}.]).*");

	private static final String REMEDY = "Instead of adding it to the registrar, call "
			+ "`ClusterTasks.onOneMember(\"name\").schedule(registrar, task)` (io.clusterboot.spring.ClusterTasks) "
			+ "with a CronTask or another Task" + JobCheck.UNLESS_LOCAL;

	/**
	 * Returns what the configurers have added to a registrar that has not started.
	 * @param annotated has the tasks of scheduled methods, which are in the same lists
	 */
	static Set<Task> configuredIn(ScheduledTaskRegistrar registrar, ScheduledTaskHolder annotated) {
		Set<Task> tasks = new LinkedHashSet<>();
		Stream
			.of(registrar.getCronTaskList(), registrar.getTriggerTaskList(), registrar.getFixedRateTaskList(),
					registrar.getFixedDelayTaskList())
			.forEach(tasks::addAll);
		if (SpringInternal.ONE_TIME_TASKS.isPresentOrWarn()
				&& SpringInternal.ONE_TIME_TASKS.get(registrar) instanceof List<?> once) {
			once.forEach((task) -> tasks.add((Task) task));
		}
		annotated.getScheduledTasks().forEach((scheduled) -> tasks.remove(scheduled.getTask()));
		return tasks;
	}

	@Override
	public List<LocalItem> find(Inspection application) {
		List<LocalItem> items = new ArrayList<>();
		for (String name : sourcesIn(application)) {
			Optional<Class<?>> type = classOf(name, application);
			if (type.filter(TaskCheck::isIntended).isEmpty()) {
				items.add(new LocalItem("task:" + name, "The task of a SchedulingConfigurer runs on each member.",
						REMEDY + (type.filter((found) -> !AnnotatedClass.ofType(found).isAnnotated()).isPresent()
								? JobCheck.MARK + "the class if it is yours, or accept it" : "accept it")));
			}
		}
		return items;
	}

	private static List<String> sourcesIn(Inspection application) {
		return application.existing(ScheduledAnnotationBeanPostProcessor.class)
			.keySet()
			.stream()
			.flatMap((name) -> Stream.ofNullable(SchedulingGuardInstaller.guardOf(name, application.beans())))
			.flatMap((guards) -> guards.configured().stream())
			.map(TaskCheck::sourceOf)
			.distinct()
			.toList();
	}

	static String sourceOf(Task task) {
		return SUFFIX.matcher(String.valueOf(task.toString())).replaceFirst("");
	}

	/** A {@code ScheduledMethodRunnable} adds the name of its method. */
	private static Optional<Class<?>> classOf(String name, Inspection application) {
		ClassLoader loader = application.beans().getBeanClassLoader();
		return Stream.of(name, ClassUtils.getPackageName(name))
			.filter((candidate) -> ClassUtils.isPresent(candidate, loader))
			.findFirst()
			.map((found) -> ClassUtils.resolveClassName(found, loader));
	}

	private static boolean isIntended(Class<?> type) {
		return Inspection.isOfSpring(type) || AnnotatedElementUtils.hasAnnotation(type, OnEachMember.class);
	}

}
