package io.clusterboot.internal.spring.ownership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.jobs.JobCommand;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.jobs.JobCommandException.Reason;
import io.clusterboot.internal.jobs.JobCommandHandler;
import io.clusterboot.internal.jobs.JobReports;
import io.clusterboot.internal.jobs.Retirement;
import io.clusterboot.internal.ownership.SingletonClaim.Purpose;
import io.clusterboot.internal.spring.beans.PlacedWork;
import io.clusterboot.internal.spring.jobs.JobDefinition;
import io.clusterboot.internal.spring.jobs.SingletonJobs;
import io.clusterboot.internal.spring.jobs.SpareThreads;
import io.clusterboot.spring.OnOneMember;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.util.StringUtils;

/**
 * All {@link OnOneMember @OnOneMember} names of this application. This member claims a
 * name while the application runs, has work for it, and has its role. It depends on no
 * other bean, as any bean may have the annotation.
 */
public final class Singletons implements BeanFactoryAware, JobCommandHandler, PlacedWork {

	/** Their checkpoints must fit into one message. */
	static final int MAX_SCHEDULES = 5000;

	final JobOffers offers = new JobOffers();

	final MissingNames missingNames = new MissingNames();

	private final Map<String, Singleton> byName = new LinkedHashMap<>();

	/** The names whose work is a task, and so belongs to no bean. */
	private final Set<String> tasks = new HashSet<>();

	/** The names that have a schedule which is disabled on this member. */
	private final Set<String> disabled = new HashSet<>();

	private final Map<String, Retirement> retiring = new HashMap<>();

	private final Set<String> retired = new HashSet<>();

	/**
	 * The role of each type of entities, which the checks of the start treat like a
	 * singleton.
	 */
	private final Map<String, String> entityRoles = new HashMap<>();

	private int schedules;

	private @Nullable ConfigurableBeanFactory beans;

	private @Nullable TaskScheduler scheduler;

	private @Nullable Node node;

	/** Remains when the context has closed. */
	private Predicate<String> stays = (name) -> false;

	private boolean running;

	/** What waits for the tasks of the configurers; null if none are expected. */
	private @Nullable List<Runnable> afterTasks;

	@Override
	public void setBeanFactory(BeanFactory beanFactory) {
		this.beans = (beanFactory instanceof ConfigurableBeanFactory configurable) ? configurable : null;
	}

	/**
	 * Returns the singleton of an annotation.
	 * @param place the annotated class or method
	 */
	Singleton get(OnOneMember annotation, String place) {
		this.missingNames.check(annotation, place);
		String name = StringUtils.hasText(annotation.value()) ? resolve(annotation.value()) : place;
		String role = resolve(annotation.role());
		if (name.isBlank() || name.length() > 255) {
			throw new UnguardedAnnotationException(place, "has a name with " + name.strip().length() + " characters",
					"Give it a name with 1 to 255 characters");
		}
		synchronized (this) {
			Singleton singleton = this.byName.computeIfAbsent(name, (key) -> new Singleton(name, role));
			if (!singleton.role().equals(role)) {
				throw new UnguardedAnnotationException(place,
						"has the role '" + role + "', but '" + name + "' has the role '" + singleton.role()
								+ "' elsewhere",
						"Use one role for each name, or give each annotation a name of its own");
			}
			return singleton;
		}
	}

	private String resolve(String text) {
		String resolved = (this.beans != null) ? this.beans.resolveEmbeddedValue(text) : text;
		return (resolved != null) ? resolved : "";
	}

	synchronized void add(Singleton singleton, JobDefinition job) {
		if (this.schedules + job.calls.size() > MAX_SCHEDULES) {
			throw new UnguardedAnnotationException("the bean '" + job.bean + "'",
					"exceeds the limit of " + MAX_SCHEDULES + " schedules in one application",
					"Let one job work for several of these beans");
		}
		this.schedules += job.calls.size();
		singleton.jobs().add(job);
		update(singleton);
	}

	/** Adds a task, which has its name to itself, and returns its singleton. */
	synchronized Singleton addTask(String name, String role, JobDefinition job) {
		if (this.schedules >= MAX_SCHEDULES) {
			throw UnguardedAnnotationException.ofTask(name,
					"exceeds the limit of " + MAX_SCHEDULES + " schedules in one application",
					"Let one task do the work of several");
		}
		Singleton singleton = this.byName.computeIfAbsent(name, (key) -> new Singleton(name, role));
		if (singleton.hasWork() || !singleton.role().equals(role)) {
			throw UnguardedAnnotationException.ofTask(name, "has the name of another task or of an @OnOneMember",
					"Give it a name of its own, or cancel the other task first. For another role, its run must have ended");
		}
		this.tasks.add(name);
		try {
			add(singleton, job);
		}
		catch (RuntimeException ex) {
			// the application runs on, as after an unknown scheduler
			cancelTask(singleton, job, false);
			throw ex;
		}
		return singleton;
	}

	/** Frees the name after the present run, which a new task with it has to wait for. */
	@SuppressWarnings("FutureReturnValueIgnored") // the end of a run is no failure
	synchronized void cancelTask(Singleton singleton, JobDefinition job, boolean interrupt) {
		this.schedules--;
		singleton.jobs().cancelTask(job, interrupt).thenRun(() -> free(singleton));
		updateClaim(singleton);
	}

	private synchronized void free(Singleton singleton) {
		if (!singleton.hasWork() && this.byName.remove(singleton.name(), singleton)) {
			this.tasks.remove(singleton.name());
		}
	}

	/** Spring calls the configurers only after all lifecycle beans have started. */
	synchronized void expectTasks() {
		this.afterTasks = new ArrayList<>();
	}

	/** Runs an action as soon as the work that the application starts with is known. */
	void afterTasks(Runnable action) {
		synchronized (this) {
			if (this.afterTasks != null) {
				this.afterTasks.add(action);
				return;
			}
		}
		action.run();
	}

	/**
	 * All configurers have added their tasks.
	 * @param scheduler null if scheduling is not enabled
	 */
	void onTasks(@Nullable TaskScheduler scheduler) {
		List<Runnable> waiting;
		synchronized (this) {
			waiting = Objects.requireNonNullElse(this.afterTasks, List.of());
			this.afterTasks = null;
			// a processor of the application does not tell its scheduler
			if (scheduler != null && this.scheduler == null) {
				onScheduler(scheduler);
			}
		}
		waiting.forEach(Runnable::run);
	}

	synchronized void addDisabled(Singleton singleton) {
		this.disabled.add(singleton.name());
	}

	synchronized void cancel(Singleton singleton, JobDefinition job, boolean interrupt) {
		this.schedules -= job.calls.size();
		singleton.jobs().cancel(job, interrupt);
		updateClaim(singleton);
	}

	synchronized void add(Singleton singleton, OwnedBean bean) {
		singleton.add(bean);
		update(singleton);
		if (this.node != null) {
			this.node.claims().startMore(singleton.name(), bean::start);
		}
	}

	/** Removes a bean that has stopped. */
	synchronized void remove(Singleton singleton, OwnedBean bean) {
		singleton.remove(bean);
		updateClaim(singleton);
	}

	/** Spring has chosen the scheduler. */
	synchronized void onScheduler(TaskScheduler scheduler) {
		this.scheduler = scheduler;
		this.byName.values().forEach(this::update);
	}

	/**
	 * Fails if one of the earlier phases of the first start has started an owned bean.
	 */
	void verifyNotStarted() {
		List<Singleton> unclaimed;
		synchronized (this) {
			unclaimed = (this.node == null) ? List.copyOf(this.byName.values()) : List.of();
		}
		unclaimed.forEach(Singleton::verifyNotStarted);
	}

	synchronized void start(Node node) {
		this.node = node;
		this.stays = node.claims()::stays;
		this.running = true;
		this.byName.values().forEach(this::update);
	}

	/**
	 * Hands over all singletons that do not stay. Completes when their work has ended.
	 */
	synchronized CompletableFuture<Void> stop() {
		this.running = false;
		this.retiring.clear();
		// the claims end on their own threads, while Spring stops the next beans
		stopRuns();
		CompletableFuture<Void> ended = (this.node != null) ? this.node.claims().releaseAll()
				: CompletableFuture.completedFuture(null);
		this.byName.values().forEach(this::update);
		return ended;
	}

	/**
	 * Lets no further run begin, as the beans that jobs need are about to stop. That does
	 * not concern the singletons that stay until the web server has finished.
	 */
	@SuppressWarnings("FutureReturnValueIgnored") // a release waits for the runs
	synchronized void stopRuns() {
		this.byName.values()
			.stream()
			.filter((singleton) -> !this.stays.test(singleton.name()))
			.forEach((singleton) -> singleton.jobs().stop());
	}

	/** Returns the lifecycle beans that their singletons stop, instead of Spring. */
	synchronized Set<String> ownedBeans() {
		return this.byName.values().stream().flatMap(Singleton::ownedBeans).collect(Collectors.toSet());
	}

	/** Returns the beans that do the work of a key; empty if these are unknown. */
	synchronized Optional<List<String>> beansOf(String key) {
		return Optional.ofNullable(this.tasks.contains(key) ? null : this.byName.get(key))
			.map((singleton) -> Stream.concat(singleton.ownedBeans(), singleton.jobs().beans().stream()).toList());
	}

	/**
	 * Claims nothing further, and leaves the end of the present claims to the shutdown.
	 */
	synchronized void close() {
		this.running = false;
		Node closed = this.node;
		this.node = null;
		if (closed != null) {
			this.byName.values()
				.forEach((singleton) -> singleton.jobs()
					.activate(this.scheduler, closed.spareThreads(), closed.reports(), false));
		}
	}

	private void update(Singleton singleton) {
		if (this.node != null) {
			singleton.jobs().activate(this.scheduler, this.node.spareThreads(), this.node.reports(), canRun(singleton));
			updateClaim(singleton);
		}
	}

	private boolean canRun(Singleton singleton) {
		return this.running && this.node != null
				&& (singleton.role().isEmpty() || this.node.roles().contains(singleton.role()));
	}

	private void updateClaim(Singleton singleton) {
		if (this.node == null) {
			return;
		}
		if (canRun(singleton) && singleton.hasWork()) {
			if (singleton.jobs().isReady()) {
				this.retiring.remove(singleton.name());
				this.node.claims().claim(singleton.name(), singleton, Purpose.ANNOTATION);
			}
		}
		else if (!this.retiring.containsKey(singleton.name()) && !this.stays.test(singleton.name())) {
			this.node.claims().release(singleton.name());
		}
	}

	@Override
	public synchronized void addEntityType(String name, String role) {
		this.entityRoles.put(name, role);
	}

	synchronized public boolean isEmpty() {
		return this.byName.isEmpty() && this.entityRoles.isEmpty();
	}

	synchronized Set<String> disabled() {
		return Set.copyOf(this.disabled);
	}

	/** Returns the role of each singleton that has work and needs one. */
	synchronized Map<String, String> roles() {
		Map<String, String> roles = new TreeMap<>(this.entityRoles);
		roles.values().removeIf(String::isEmpty);
		this.byName.values()
			.stream()
			.filter((singleton) -> singleton.hasWork() && !singleton.role().isEmpty())
			.forEach((singleton) -> roles.put(singleton.name(), singleton.role()));
		return roles;
	}

	/**
	 * Starts and withdraws {@link Retirement}s.
	 * @param removed all singletons whose jobs a deployment has removed
	 */
	synchronized void retire(Set<String> removed) {
		if (!this.running || this.node == null || this.afterTasks != null) {
			return;
		}
		SingletonClaims claims = this.node.claims();
		this.retired.retainAll(removed);
		Set.copyOf(this.retiring.keySet())
			.stream()
			.filter((name) -> !removed.contains(name))
			.forEach(this::endRetirement);
		for (String name : removed) {
			Singleton own = this.byName.get(name);
			// a bean that was destroyed may come back at any moment
			boolean had = own != null && (own.hasWork() || !this.disabled.contains(name));
			if (!had && !this.retired.contains(name)) {
				claims.claim(name, this.retiring.computeIfAbsent(name, (key) -> new Retirement(() -> onRetired(name))),
						Purpose.MAINTENANCE);
			}
		}
	}

	private synchronized void onRetired(String name) {
		this.retired.add(name);
		endRetirement(name);
	}

	private void endRetirement(String name) {
		if (this.retiring.remove(name) != null && this.node != null) {
			this.node.claims().release(name);
		}
	}

	/** Whether this member has begun to take part in a name, and has not ended that. */
	synchronized boolean takesPart(String name) {
		return this.node != null || this.stays.test(name);
	}

	/** See {@link SingletonJobs#yieldTo}. */
	boolean yieldTo(String singleton, String job) {
		Singleton found;
		synchronized (this) {
			found = this.byName.get(singleton);
		}
		return found == null || found.jobs().yieldTo(job);
	}

	@Override
	public void execute(JobCommand command, String singleton, String name) {
		Singleton found;
		synchronized (this) {
			found = this.byName.get(singleton);
		}
		if (found == null) {
			throw new JobCommandException(Reason.UNKNOWN_JOB, "The owner has no job '" + name + "'");
		}
		found.jobs().execute(command, name);
	}

	/** What the singletons need of this member. */
	record Node(SingletonClaims claims, Set<String> roles, JobReports reports, SpareThreads spareThreads) {
	}

}
