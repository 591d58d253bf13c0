package io.clusterboot.system;

import java.util.List;

/** A fault that is in effect until it is ended. */
@FunctionalInterface
interface Fault {

	void end();

	static Fault all(List<Fault> faults) {
		return () -> faults.forEach(Fault::end);
	}

}
