package com.example.billing

import io.clusterboot.Cluster
import io.clusterboot.messaging.HandlerFailedException
import io.clusterboot.messaging.UndeliveredException
import io.clusterboot.spring.ClusterTemplate
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withTimeout
import org.springframework.core.ParameterizedTypeReference
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.RestController

/** Calls the services and listeners of the members, and reports one result in each line. */
@RestController
class CallsController(
	private val payments: Payments,
	private val template: ClusterTemplate,
	private val cluster: Cluster,
) {

	@GetMapping("/calls")
	fun calls(): String = runBlocking {
		val both = listOf(Card(7), Cash)
		val member = template.member(cluster.state().members().first { it.id() != cluster.self() }.id().address())
		listOf(
			report("inherited") { payments.echo(Card(7)) },
			report("sealed") { payments.pay(both) },
			report("object") { payments.pay(emptyList()).takeIf { it === Declined } },
			report("null") { payments.limit(null) },
			report("value class") { payments.increase(Cents(7)) },
			report("unit") { payments.nothing() },
			report("default method") { payments.cash() },
			report("flow") { payments.each(both).toList() },
			report("suspending flow") { payments.open().toList() },
			report("declared exception") { runCatching { payments.offline() }.exceptionOrNull()?.let(::describe) },
			report("other exception") { payments.closed() },
			report("exception of a flow") { payments.closedFlow().toList() },
			report("timeout") { payments.late() },
			report("cancelled call") { cancel("call") { payments.hold(it) } },
			report("cancelled flow") { cancel("flow") { payments.holdFlow(it).toList() } },
			report("listener") {
				member.send("numbers", 1).await()
				member.ask("numbers", 2, List::class.java).await()
			},
			report("flow of a listener") {
				member.ask("repeat", Cash, object : ParameterizedTypeReference<List<Payment>>() {}).await()
			},
			report("exception of a listener") { member.ask("fail", "offline", String::class.java).await() },
		).joinToString("\n")
	}

	private suspend fun report(name: String, call: suspend () -> Any?): String = "$name: " + try {
		withTimeout(TIMEOUT_MILLIS) { call() }
	} catch (failure: HandlerFailedException) {
		"${failure.failureType()}: ${failure.failureMessage()}"
	} catch (failure: UndeliveredException) {
		failure.reason()
	}

	private fun describe(failure: Throwable) = "${failure.javaClass.simpleName}: ${failure.message}"

	/** Cancels a call that runs, and waits until it has ended on its member. */
	private suspend fun cancel(key: String, call: suspend (String) -> Unit): Boolean = coroutineScope {
		val job = launch { call(key) }
		while (!payments.isHeld(key)) delay(POLL_MILLIS)
		job.cancelAndJoin()
		while (payments.isHeld(key)) delay(POLL_MILLIS)
		job.isCancelled
	}

}

/** Shorter than the times after which a member cancels without being told to. */
private const val TIMEOUT_MILLIS = 20_000L

private const val POLL_MILLIS = 10L
