package io.clusterboot.internal.spring.transactions;

import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The reactive transactions of one application that may write, have not ended, and may be
 * unseen by their own code. Code that has no current {@link Transaction} may run in any
 * of them.
 */
public final class OpenTransactions {

	private static final String COROUTINES = "kotlinx.coroutines.";

	/** The keys are weak, because a transaction may be abandoned without an end. */
	private final Map<Object, Open> byExecution = new WeakHashMap<>();

	private volatile boolean any;

	synchronized void onBegin(Object execution, Unseen where) {
		this.byExecution.put(execution, new Open(new Transaction(false, null), where));
		this.any = true;
	}

	void onEnd(Object execution, int status) {
		Open ended;
		synchronized (this) {
			ended = this.byExecution.remove(execution);
			this.any = !this.byExecution.isEmpty();
		}
		if (ended != null) {
			ended.standIn().complete(status);
		}
	}

	/**
	 * Returns a stand-in for each one in which the current thread may run. It ends with
	 * its transaction, and is never current.
	 */
	public List<Transaction> all() {
		if (!this.any) {
			return List.of();
		}
		synchronized (this) {
			boolean ofCoroutines = isOfCoroutines(Thread.currentThread());
			return this.byExecution.values()
				.stream()
				.filter((open) -> ofCoroutines || open.where() == Unseen.ANYWHERE)
				.map(Open::standIn)
				.toList();
		}
	}

	/** The workers of the dispatchers have a class of their own, the timer a name. */
	private static boolean isOfCoroutines(Thread thread) {
		return thread.getClass().getName().startsWith(COROUTINES) || thread.getName().startsWith(COROUTINES);
	}

	/** Where the code of a transaction may fail to see it. */
	enum Unseen {

		NOWHERE, ON_THREADS_OF_COROUTINES, ANYWHERE

	}

	private record Open(Transaction standIn, Unseen where) {
	}

}
