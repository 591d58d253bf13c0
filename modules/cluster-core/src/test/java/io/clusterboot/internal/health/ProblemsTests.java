package io.clusterboot.internal.health;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Problems}. */
class ProblemsTests {

	@Test
	void anObserverGetsEachKindOnceWheneverItIsDeclared() {
		Problems problems = new Problems();
		List<Problem.Kind> observed = new ArrayList<>();
		problems.declare(Backlog.TOO_LONG);
		problems.observeKinds(observed::add);
		problems.declare(Backlog.values());
		assertThat(observed).contains(Problem.Type.values()).endsWith(Backlog.values()).doesNotHaveDuplicates();
	}

	private enum Backlog implements Problem.Kind {

		TOO_LONG, TOO_OLD

	}

}
