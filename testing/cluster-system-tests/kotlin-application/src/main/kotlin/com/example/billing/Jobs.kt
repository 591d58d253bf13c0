package com.example.billing

import io.clusterboot.spring.JobRun
import io.clusterboot.spring.OnOneMember
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.reactor.ReactorContext
import org.springframework.scheduling.annotation.Scheduled
import org.springframework.stereotype.Component

/** The plugin for Spring opens this class, because it is a component. */
@Component
class Jobs {

	@Scheduled(cron = CRON)
	@OnOneMember("plain")
	fun plain() = work("plain")

	@Scheduled(cron = CRON)
	@OnOneMember("suspending")
	suspend fun suspending() = workSuspended("suspending", SHORT_MILLIS)

	@Scheduled(cron = CRON)
	@OnOneMember("flow")
	fun flowing(): Flow<Unit> = flow { emit(workSuspended("flow", SHORT_MILLIS)) }

	/** It is nearly always suspended, so that each hand-over has to wait for it. */
	@Scheduled(fixedDelay = 10)
	@OnOneMember("busy-suspending")
	suspend fun busySuspending() = workSuspended("busy-suspending", LONG_MILLIS)

	@Scheduled(fixedDelay = 10)
	@OnOneMember("busy-flow")
	fun busyFlowing(): Flow<Unit> = flow {
		emit(Unit)
		workSuspended("busy-flow", LONG_MILLIS)
	}

}

/** It has no annotation for which the plugin opens a class, so nothing can extend it. */
class FinalJobs {

	@Scheduled(cron = CRON)
	@OnOneMember("final-plain")
	fun plain() = work("final-plain")

	@Scheduled(fixedDelay = 10)
	@OnOneMember("final-busy-suspending")
	suspend fun busySuspending() = workSuspended("final-busy-suspending", LONG_MILLIS)

}

private const val CRON = "*/5 * * * * *"

private const val SHORT_MILLIS = 100L

private const val LONG_MILLIS = 1500L

private fun work(name: String) {
	Journal.begin(name)
	Journal.callers()
	Journal.end(name, JobRun.current())
}

/** After the delay, the work continues on another thread. */
private suspend fun workSuspended(name: String, millis: Long) {
	Journal.begin(name)
	delay(millis)
	val reactor = checkNotNull(currentCoroutineContext()[ReactorContext])
	Journal.end(name, reactor.context.get(JobRun::class.java))
}
