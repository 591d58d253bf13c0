package com.example.billing

import io.clusterboot.ownership.ClusterLocks
import io.clusterboot.spring.ClusterWide
import java.time.Duration
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CopyOnWriteArrayList
import kotlin.coroutines.CoroutineContext
import kotlin.coroutines.EmptyCoroutineContext
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.collect
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.future.await
import kotlinx.coroutines.launch
import kotlinx.coroutines.reactor.awaitSingle
import kotlinx.coroutines.reactor.mono
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.springframework.context.ApplicationEventPublisher
import org.springframework.context.annotation.Profile
import org.springframework.context.event.EventListener
import org.springframework.core.PropagationContextElement
import org.springframework.stereotype.Component
import org.springframework.transaction.TransactionDefinition
import org.springframework.transaction.annotation.EnableTransactionManagement
import org.springframework.transaction.annotation.Propagation
import org.springframework.transaction.annotation.Transactional
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager
import org.springframework.transaction.reactive.GenericReactiveTransaction
import org.springframework.transaction.reactive.TransactionSynchronizationManager
import org.springframework.transaction.reactive.TransactionalOperator
import org.springframework.transaction.reactive.executeAndAwait
import org.springframework.transaction.reactive.transactional
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.PostMapping
import org.springframework.web.bind.annotation.RestController
import reactor.core.publisher.Mono

@ClusterWide
data class Ordered(val name: String = "")

class Rollback : RuntimeException()

/** Begins and ends its transactions on another thread, as a driver does. */
@Component
@Profile("orders")
class Database : AbstractReactiveTransactionManager() {

	override fun doGetTransaction(manager: TransactionSynchronizationManager) = Any()

	override fun doBegin(manager: TransactionSynchronizationManager, transaction: Any, definition: TransactionDefinition) =
		query().then()

	override fun doCommit(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) = query().then()

	override fun doRollback(manager: TransactionSynchronizationManager, status: GenericReactiveTransaction) = query().then()

}

private fun query(): Mono<Int> = Mono.fromFuture { CompletableFuture.supplyAsync { 1 } }

/** The ways to declare a transaction. */
@Component
@Profile("orders")
@EnableTransactionManagement
class Transactions {

	@Transactional
	suspend fun suspending(work: suspend () -> Unit) = work()

	@Transactional
	fun flowing(work: suspend () -> Unit): Flow<Int> = flowOf(work)

	@Transactional
	suspend fun suspendingAndFlowing(work: suspend () -> Unit): Flow<Int> = flowOf(work)

	@Transactional
	fun built(context: CoroutineContext, work: suspend () -> Unit): Mono<Unit> = mono(context) { work() }

	@Transactional(propagation = Propagation.SUPPORTS)
	suspend fun none(work: suspend () -> Unit) = work()

}

private fun flowOf(work: suspend () -> Unit) = flow {
	work()
	emit(1)
}

/** Publishes events in the transactions of coroutines, and lists those of all members. */
@RestController
@Profile("orders")
class OrdersController(
	private val transactions: Transactions,
	private val publisher: ApplicationEventPublisher,
	private val locks: ClusterLocks,
	database: Database,
) {

	private val operator = TransactionalOperator.create(database)

	private val received = CopyOnWriteArrayList<String>()

	/** A scope without the element that Spring gives to a controller. */
	private val plain = CoroutineScope(Dispatchers.Default)

	@EventListener
	fun on(event: Ordered) {
		received.add(event.name)
	}

	@GetMapping("/orders/received")
	fun received(): String = received.joinToString("\n")

	@PostMapping("/orders/greeting")
	fun greet() = publish("greeting")

	/** Reports one result in each line. */
	@GetMapping("/orders")
	suspend fun orders(): String = listOf(
		report("controller") { transactions.suspending(it) },
		report("launch") { withoutElement { transactions.suspending(it) } },
		report("runBlocking") { work ->
			CompletableFuture.runAsync { runBlocking { transactions.suspending(work) } }.await()
		},
		report("flow") { withoutElement { transactions.flowing(it).collect() } },
		report("operator in a controller") { work -> operator.executeAndAwait { work() } },
		report("flow operator with the element") { flowOf(it).transactional(operator, PropagationContextElement()).collect() },
		report("mono with the element") { transactions.built(PropagationContextElement(), it).awaitSingle() },
		report("mono") { transactions.built(EmptyCoroutineContext, it).awaitSingle() },
		report("operator") { work -> withoutElement { operator.executeAndAwait { work() } } },
		report("flow operator") { flowOf(it).transactional(operator).collect() },
		report("suspending flow") { transactions.suspendingAndFlowing(it).collect() },
		"unrelated to a function: " + duringRollback({ transactions.suspending(it) }) { publish("unrelated") },
		"unrelated to a mono: " + duringRollback({ transactions.built(EmptyCoroutineContext, it).awaitSingle() }) {
			CompletableFuture.runAsync({ publish("on a plain thread") }, { Thread(it).start() }).await()
		},
		"unrelated to an operator: " + duringRollback({ work -> operator.executeAndAwait { work() } }) { publish("refused") },
		"declared as unrelated: " + duringRollback({ work -> operator.executeAndAwait { work() } }) {
			transactions.none { publish("declared") }
		},
		"lock is kept: ${isLockKept()}",
	).joinToString("\n").also { publish("last") }

	private suspend fun report(name: String, transaction: suspend (suspend () -> Unit) -> Unit): String {
		val rolledBack = outcome {
			transaction {
				publishEverywhere("$name rolled back")
				throw Rollback()
			}
		}
		return "$name: $rolledBack, " + outcome { transaction { publishEverywhere(name) } }
	}

	private suspend fun publishEverywhere(name: String) {
		publish(name)
		query().awaitSingle()
		publish(name)
		delay(1)
		publish(name)
		withContext(Dispatchers.IO) { publish(name) }
		coroutineScope { launch(Dispatchers.Default) { publish(name) } }
	}

	private suspend fun duringRollback(transaction: suspend (suspend () -> Unit) -> Unit, unrelated: suspend () -> Unit): String {
		var result = ""
		outcome {
			transaction {
				result = outcome { withoutElement(unrelated) }
				throw Rollback()
			}
		}
		return result
	}

	private suspend fun isLockKept(): Boolean {
		suspend fun use() = locks.withLock("order", Duration.ofSeconds(30)) { CompletableFuture.completedFuture(it.token()) }.await()
		val tokens = mutableSetOf<Long>()
		withoutElement { transactions.suspending { repeat(2) { tokens.add(use()) } } }
		return tokens.size == 1 && use() !in tokens
	}

	private suspend fun withoutElement(work: suspend () -> Unit) {
		val done = CompletableDeferred<Result<Unit>>()
		plain.launch { done.complete(runCatching { work() }) }
		done.await().getOrThrow()
	}

	private suspend fun outcome(work: suspend () -> Unit): String = try {
		work()
		"done"
	} catch (_: Rollback) {
		"rolled back"
	} catch (failure: IllegalStateException) {
		if ("PropagationContextElement" in failure.message.orEmpty()) "refused" else throw failure
	}

	private fun publish(name: String) = publisher.publishEvent(Ordered(name))

}
