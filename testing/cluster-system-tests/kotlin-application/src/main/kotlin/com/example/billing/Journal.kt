package com.example.billing

import io.clusterboot.spring.JobRun
import java.time.Instant

/** Prints what this member does, for the test that has started it. */
object Journal {

	fun begin(name: String) = write("BEGIN $name ${Instant.now()}")

	fun end(name: String) = write("END $name ${Instant.now()}")

	fun end(name: String, run: JobRun) = write("END $name ${Instant.now()} ${run.dueTime()} ${run.token()}")

	/** The callers show whether an agent has wrapped the task. */
	fun callers() = write("CALLERS ${Thread.currentThread().stackTrace.map { it.className }}")

	/** In one piece, because an agent prints to the same file. */
	private fun write(line: String) = print(line + "\n")

}
