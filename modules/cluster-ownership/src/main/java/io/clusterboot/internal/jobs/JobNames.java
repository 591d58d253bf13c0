package io.clusterboot.internal.jobs;

import io.clusterboot.internal.jobs.schedule.Pause;
import org.jspecify.annotations.Nullable;

/**
 * The names of a job. A command with any of them applies to the job.
 *
 * @param withMethod whether the singleton can have other methods
 * @param withBean whether other beans have the method
 */
public record JobNames(String singleton, String method, String bean, boolean withMethod, boolean withBean) {

	/** Returns the name that operators see. */
	public String shown() {
		return name(new Pause(this.withMethod ? this.method : null, this.withBean ? this.bean : null));
	}

	/** Returns the jobs that a name stands for; null if this job is not one of them. */
	public @Nullable Pause scopeOf(String name) {
		return Pause.covering(this.method, this.bean)
			.stream()
			.filter((scope) -> name(scope).equals(name))
			.findFirst()
			.orElse(null);
	}

	private String name(Pause scope) {
		return this.singleton + ((scope.method() != null) ? "." + scope.method() : "")
				+ ((scope.bean() != null) ? "[" + scope.bean() + "]" : "");
	}

}
