package io.clusterboot.internal.health;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/**
 * The problems of one node. Each service adds a source, and the health indicator and the
 * endpoint show what the sources return.
 */
public final class Problems {

	private final List<Supplier<List<Problem>>> sources = new CopyOnWriteArrayList<>();

	private volatile List<Problem> common = List.of();

	/** Adds a source. Any thread calls it, and it must not block. */
	public void add(Supplier<List<Problem>> source) {
		this.sources.add(source);
	}

	public void remove(Supplier<List<Problem>> source) {
		this.sources.remove(source);
	}

	/**
	 * Returns the problems of the whole cluster, which each member derives itself. Only
	 * the endpoint shows them: they are not sent, and change neither the health nor a
	 * meter.
	 */
	public List<Problem> common() {
		return this.common;
	}

	public void setCommon(List<Problem> problems) {
		this.common = List.copyOf(problems);
	}

	public List<Problem> current() {
		List<Problem> problems = new ArrayList<>();
		for (Supplier<List<Problem>> source : this.sources) {
			problems.addAll(source.get());
		}
		return List.copyOf(problems);
	}

}
