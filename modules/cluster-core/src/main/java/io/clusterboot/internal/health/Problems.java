package io.clusterboot.internal.health;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The problems of one node. Each service adds a source, and the health indicator and the
 * endpoint show what the sources return.
 */
public final class Problems {

	private final List<Supplier<List<Problem>>> sources = new CopyOnWriteArrayList<>();

	private final Set<Problem.Kind> kinds = new LinkedHashSet<>(List.of(Problem.Type.values()));

	private final List<Consumer<Problem.Kind>> kindObservers = new ArrayList<>();

	private volatile List<String> nameConflicts = List.of();

	/** Adds the kinds of a feature, so that each has a meter before it occurs. */
	public synchronized void declare(Problem.Kind... added) {
		for (Problem.Kind kind : added) {
			if (this.kinds.add(kind)) {
				this.kindObservers.forEach((observer) -> observer.accept(kind));
			}
		}
	}

	/** Passes each kind to an observer once, including those that are declared later. */
	public synchronized void observeKinds(Consumer<Problem.Kind> observer) {
		this.kindObservers.add(observer);
		this.kinds.forEach(observer);
	}

	/** Adds a source. Any thread calls it, and it must not block. */
	public void add(Supplier<List<Problem>> source) {
		this.sources.add(source);
	}

	public void remove(Supplier<List<Problem>> source) {
		this.sources.remove(source);
	}

	/**
	 * Describes the names that applications use for different code. That may be on
	 * purpose, so they are not among the {@link #current} problems.
	 */
	public List<String> nameConflicts() {
		return this.nameConflicts;
	}

	public void setNameConflicts(List<String> conflicts) {
		this.nameConflicts = List.copyOf(conflicts);
	}

	public List<Problem> current() {
		List<Problem> problems = new ArrayList<>();
		for (Supplier<List<Problem>> source : this.sources) {
			problems.addAll(source.get());
		}
		return List.copyOf(problems);
	}

}
