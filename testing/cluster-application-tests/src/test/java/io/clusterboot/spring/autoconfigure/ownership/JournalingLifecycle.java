package io.clusterboot.spring.autoconfigure.ownership;

import org.springframework.context.SmartLifecycle;

/** A bean that notes in the {@link Journal} when it starts and stops. */
class JournalingLifecycle implements SmartLifecycle {

	private final Journal journal;

	private final String name;

	private volatile boolean running;

	JournalingLifecycle(Journal journal, String name) {
		this.journal = journal;
		this.name = name;
	}

	@Override
	public void start() {
		this.running = true;
		this.journal.add(this.name);
	}

	@Override
	public void stop() {
		this.running = false;
		this.journal.add(this.name + " stopped");
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
