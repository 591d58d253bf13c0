package io.clusterboot.internal.spring.ownership;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaCheck;

import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** Finds the scheduled methods that neither the cluster nor ShedLock guards. */
public final class JobCheck implements ReplicaCheck {

	/** On one member, such work would neglect the others, and may lose their data. */
	static final String UNLESS_LOCAL = ". Do not do so if it works on what each member has for itself, as when it "
			+ "flushes a local buffer, deletes local files or refreshes a local cache. In that case, ";

	static final String MARK = "add `@OnEachMember` (io.clusterboot.spring.OnEachMember) to ";

	@Override
	public List<LocalItem> find(Inspection application) {
		boolean locking = application.once(this, () -> application.types()
			.anyMatch((type) -> type.getName().startsWith("net.javacrumbs.shedlock.spring.")));
		List<LocalItem> items = new ArrayList<>();
		application.existing(ScheduledAnnotationBeanPostProcessor.class).forEach((name, processor) -> {
			GuardedSchedulingPostProcessor guards = SchedulingGuardInstaller.guardOf(name, application.beans());
			if (guards == null) {
				items.add(new LocalItem("scheduler:" + name, "This processor runs scheduled methods on each member.",
						"Replace the bean with `@EnableScheduling`, and the report names them"));
				return;
			}
			for (Unguarded job : guards.unguarded()) {
				boolean locked = GuardedSchedulingPostProcessor.hasSchedulerLock(job.method());
				if (!Inspection.isOfSpring(job.method().getDeclaringClass()) && !(locked && locking)
						&& !job.type().isOnEachMember(job.method())) {
					items.add(new LocalItem("job:" + job.type().name() + "." + job.method().getName(),
							"The @Scheduled method runs on each member.",
							(locked ? "Add `@EnableSchedulerLock(defaultLockAtMostFor = \"10m\")` to a configuration class"
									: remedyFor(job)) + UNLESS_LOCAL + MARK + "the method"));
				}
			}
		});
		return items;
	}

	private static String remedyFor(Unguarded job) {
		String remedy = "Add `@OnOneMember(\"" + job.method().getName()
				+ "\")` (io.clusterboot.spring.OnOneMember) to the method";
		try {
			job.type().verifyJob(job.method());
			return remedy;
		}
		catch (UnguardedAnnotationException ex) {
			return ex.getAction() + " " + remedy;
		}
	}

	/** A method that Spring has scheduled, with the class of its bean. */
	record Unguarded(AnnotatedClass type, Method method) {
	}

}
