package com.example.billing

import io.clusterboot.routing.RoutingStrategy.CONSISTENT_HASH
import io.clusterboot.spring.ClusterExchange
import io.clusterboot.spring.ClusterListener
import io.clusterboot.spring.RoutingKey
import java.io.IOException
import java.util.concurrent.ConcurrentHashMap
import java.util.concurrent.CopyOnWriteArrayList
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.asFlow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.flow.flowOf
import org.springframework.stereotype.Component

sealed interface Payment

data class Card(val number: Int) : Payment

data object Cash : Payment

sealed class Outcome<out T>(val attempts: Int)

data class Paid<T>(val value: T) : Outcome<T>(1)

data object Declined : Outcome<Nothing>(3)

@JvmInline
value class Cents(val value: Long)

interface Echo<T> {

	suspend fun echo(value: T): T

	fun each(values: List<T>): Flow<T>

}

@ClusterExchange(timeout = "60s")
interface Payments : Echo<Payment> {

	suspend fun pay(payments: List<Payment>): Outcome<List<Payment>>

	suspend fun limit(limit: Int? = 10): Int?

	suspend fun increase(amount: Cents): Cents

	suspend fun nothing()

	suspend fun cash(): Payment = echo(Cash)

	suspend fun open(): Flow<Payment>

	@Throws(IOException::class)
	suspend fun offline()

	suspend fun closed(): String

	fun closedFlow(): Flow<String>

	@ClusterExchange(timeout = "50ms")
	suspend fun late()

	@ClusterExchange(strategy = [CONSISTENT_HASH])
	suspend fun hold(@RoutingKey key: String)

	@ClusterExchange(strategy = [CONSISTENT_HASH])
	fun holdFlow(@RoutingKey key: String): Flow<String>

	@ClusterExchange(strategy = [CONSISTENT_HASH])
	suspend fun isHeld(@RoutingKey key: String): Boolean

}

@Component
class LocalPayments : Payments {

	private val held = ConcurrentHashMap.newKeySet<String>()

	override suspend fun echo(value: Payment): Payment {
		delay(1)
		return value
	}

	override fun each(values: List<Payment>): Flow<Payment> = values.asFlow()

	override suspend fun pay(payments: List<Payment>): Outcome<List<Payment>> =
		if (payments.isEmpty()) Declined else Paid(payments)

	override suspend fun limit(limit: Int?): Int? = limit

	override suspend fun increase(amount: Cents): Cents = Cents(amount.value + 1)

	override suspend fun nothing() = delay(1)

	override suspend fun open(): Flow<Payment> = flowOf(echo(Cash))

	override suspend fun offline() = throw IOException("offline")

	override suspend fun closed(): String {
		delay(1)
		error("closed")
	}

	override fun closedFlow(): Flow<String> = flow { emit(closed()) }

	override suspend fun late(): Unit = awaitCancellation()

	override suspend fun hold(key: String) {
		held.add(key)
		try {
			awaitCancellation()
		} finally {
			held.remove(key)
		}
	}

	override fun holdFlow(key: String): Flow<String> = flow { hold(key) }

	override suspend fun isHeld(key: String): Boolean = key in held

}

@Component
class Listeners {

	private val handled = CopyOnWriteArrayList<Int>()

	/** The second message would overtake the first, which is suspended for longer. */
	@ClusterListener("numbers")
	suspend fun onNumber(number: Int): List<Int> {
		delay(if (number == 1) 100L else 0L)
		handled.add(number)
		return handled.toList()
	}

	@ClusterListener("repeat")
	fun onPayment(payment: Payment): Flow<Payment> = flowOf(payment)

	@ClusterListener("fail")
	suspend fun onFailure(message: String): Unit = throw IOException(message)

}
