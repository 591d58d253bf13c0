package io.clusterboot.internal.jobs.schedule;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The jobs of a singleton that one pause applies to.
 *
 * @param method the name of their method; null for any
 * @param bean the name of their bean; null for any
 */
public record Pause(@Nullable String method, @Nullable String bean) {

	/** Returns all pauses that apply to a job, the narrowest one last. */
	public static List<Pause> covering(String method, String bean) {
		return List.of(new Pause(null, null), new Pause(method, null), new Pause(null, bean), new Pause(method, bean));
	}

	/** Returns the form of this pause in a checkpoint. */
	String key() {
		return key((this.method != null) ? LedgerEntry.digest(this.method) : "",
				(this.bean != null) ? LedgerEntry.digest(this.bean) : "");
	}

	static String key(String methodDigest, String beanDigest) {
		return methodDigest + "." + beanDigest;
	}

}
