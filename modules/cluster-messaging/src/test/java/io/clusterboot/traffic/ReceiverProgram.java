package io.clusterboot.traffic;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessagingSettings;

/**
 * A process that counts how often it handles each message.
 */
public final class ReceiverProgram {

	private static final int PAUSE_EVERY = 300;

	private static final int PAUSE_MILLIS = 100;

	private ReceiverProgram() {
	}

	/**
	 * Runs until the process is killed or terminated.
	 * @param arguments the port of another node, the file for the counts, and any third
	 * argument if the handler pauses regularly, so that messages wait for it
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void main(String[] arguments) throws InterruptedException {
		MappedIntArray handled = MappedIntArray.open(Path.of(arguments[1]));
		boolean pauses = arguments.length > 2;
		AtomicInteger count = new AtomicInteger();
		Program program = Program.create(Integer.parseInt(arguments[0]), MessagingSettings.DEFAULT,
				(address, envelope) -> {
				});
		program.messenger.handle(HandlerRegistration.of(Program.HANDLER, (message) -> {
			handled.increment(Program.number((byte[]) message.payload()));
			if (pauses && count.incrementAndGet() % PAUSE_EVERY == 0) {
				Thread.sleep(PAUSE_MILLIS);
			}
			return null;
		}, byte[].class));
		program.start(() -> {
		});
		Thread.currentThread().join();
	}

}
