package io.clusterboot.spring.autoconfigure.cache;

import java.util.List;

import io.clusterboot.internal.sharing.Question;
import io.clusterboot.internal.spring.endpoint.FeatureQuery;
import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.internal.spring.endpoint.Survey;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** {@link FeatureQuery} that tells whether a cache is coherent on each member. */
final class CacheQuery implements FeatureQuery {

	@Override
	public String path() {
		return "caches";
	}

	@Override
	public @Nullable Coherence answer(List<String> names, Survey survey) {
		if (names.size() != 1) {
			return null;
		}
		String name = names.get(0);
		List<Lookup.Row> rows = survey.ask(Question.CACHE, name, (member) -> true);
		if (rows.isEmpty()) {
			return new Coherence(false,
					"This member knows of no member that keeps a cache named '" + name + "' in its memory", rows);
		}
		long coherent = count(rows, "coherent");
		String verdict = (coherent == rows.size()) ? "is coherent"
				: (coherent + count(rows, Lookup.UNKNOWN) == rows.size()) ? "may not be coherent" : "is not coherent";
		return new Coherence(coherent == rows.size(), "The cache '" + name + "' " + verdict, rows);
	}

	private static long count(List<Lookup.Row> rows, String state) {
		return rows.stream().filter((row) -> row.state().equals(state)).count();
	}

	@Override
	public List<Class<?>> answerTypes() {
		return List.of(Coherence.class);
	}

	/**
	 * The state of a cache, whose name is part of the program.
	 *
	 * @param ok whether the answer is complete, and the cache is coherent
	 */
	record Coherence(boolean ok, @Harmless String answer,
			@Harmless List<Lookup.Row> members) implements OperationResponseBody {
	}

}
