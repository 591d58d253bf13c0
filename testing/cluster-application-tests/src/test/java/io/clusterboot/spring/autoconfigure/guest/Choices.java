package io.clusterboot.spring.autoconfigure.guest;

import java.util.List;
import java.util.SplittableRandom;

/** The random choices of one step of a {@link RandomProgram}. */
record Choices(SplittableRandom random) {

	@SafeVarargs
	final <T> T of(T... values) {
		return values[this.random.nextInt(values.length)];
	}

	/** It draws the same numbers for each size, so later choices stay the same. */
	<T> T among(List<T> values) {
		return values.get(Math.floorMod(this.random.nextInt(), values.size()));
	}

}
