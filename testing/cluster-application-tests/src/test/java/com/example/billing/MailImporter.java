package com.example.billing;

import io.clusterboot.spring.OnOneMember;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** Example of the page about singletons and locks. */
@Component
@OnOneMember(value = "mail", role = "importer")
class MailImporter implements SmartLifecycle {

	private volatile boolean running;

	@Override
	public void start() {
		this.running = true; // opens the mailbox
	}

	@Override
	public void stop() {
		this.running = false; // returns when the mailbox is closed
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
