package io.clusterboot.internal.spring.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * The reactive transactions of one application that may write, have not ended, and may be
 * unseen by their own code. Code that has no current {@link Transaction} may run in any
 * of them.
 */
public final class OpenTransactions {

	/** The keys are weak, because a transaction may be abandoned without an end. */
	private final Map<Object, Transaction> byExecution = new WeakHashMap<>();

	private volatile boolean any;

	synchronized void onBegin(Object execution) {
		this.byExecution.put(execution, new Transaction(false, null));
		this.any = true;
	}

	void onEnd(Object execution, int status) {
		Transaction ended;
		synchronized (this) {
			ended = this.byExecution.remove(execution);
			this.any = !this.byExecution.isEmpty();
		}
		if (ended != null) {
			ended.complete(status);
		}
	}

	/** Returns one stand-in for each, which ends with it and is never current. */
	public List<Transaction> all() {
		if (!this.any) {
			return List.of();
		}
		synchronized (this) {
			return new ArrayList<>(this.byExecution.values());
		}
	}

}
