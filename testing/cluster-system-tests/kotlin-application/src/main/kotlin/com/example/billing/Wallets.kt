package com.example.billing

import io.clusterboot.spring.ClusterEntities
import io.clusterboot.spring.ClusterEntity
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitAll
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.RestController

interface Wallet {

	suspend fun add(cents: Int): Int

	/** Returns the balance of the last wallet of a path, in which each asks the next. */
	suspend fun balanceAlong(path: List<String>): Int

}

/** Each function resumes on another thread before it does its work. */
@ClusterEntity(Wallet::class)
class OpenWallet(private val entities: ClusterEntities) : Wallet {

	private var balance = 0

	override suspend fun add(cents: Int): Int {
		val before = balance
		delay(20)
		balance = before + cents
		return balance
	}

	override suspend fun balanceAlong(path: List<String>): Int {
		delay(1)
		return if (path.isEmpty()) balance else entities.wallet(path.first()).balanceAlong(path.drop(1))
	}

}

/** Calls the wallets, and reports one result in each line. */
@RestController
class WalletsController(private val entities: ClusterEntities) {

	@GetMapping("/wallets")
	fun wallets(): String = runBlocking {
		val balances = List(3) { async { entities.wallet("ann").add(1) } }.awaitAll()
		val nested = entities.wallet("bob").balanceAlong(listOf("eve", "ann"))
		val cycle = runCatching { entities.wallet("bob").balanceAlong(listOf("eve", "bob")) }.exceptionOrNull()
		"one at a time: ${balances.sorted()}\nnested: $nested\ncycle: ${cycle?.javaClass?.simpleName}: ${cycle?.message}"
	}

}

private fun ClusterEntities.wallet(id: String): Wallet = get(Wallet::class.java, id)
