package com.example.billing

import io.clusterboot.spring.OnOneMember
import org.springframework.context.SmartLifecycle
import org.springframework.stereotype.Component

@Component
@OnOneMember("lifecycle")
class Importer : SmartLifecycle {

	@Volatile
	private var running = false

	override fun start() {
		Journal.begin("lifecycle")
		running = true
	}

	override fun stop() {
		running = false
		Journal.end("lifecycle")
	}

	override fun isRunning(): Boolean = running

}
