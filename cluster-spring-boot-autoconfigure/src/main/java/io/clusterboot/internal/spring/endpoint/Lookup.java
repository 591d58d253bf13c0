package io.clusterboot.internal.spring.endpoint;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.internal.ownership.LockStatus;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The state of one lock or entity, for serialization to JSON. Tools rely on the names, so
 * they must not change.
 *
 * @param ok whether the answer is complete
 */
public record Lookup(boolean ok, String answer, List<Row> members) implements OperationResponseBody {

	/** The state of a member that has not answered. */
	public static final String UNKNOWN = "unknown";

	/** The state of an entity whose detail contains an exception. */
	static final String FAILING = "failing";

	public static Lookup ofLock(String name, @Nullable LockStatus lock) {
		if (lock == null) {
			return failed("No leader knows the locks at the moment");
		}
		OwnedKey holder = lock.holder();
		List<Row> rows = new ArrayList<>();
		if (holder != null) {
			rows.add(new Row(holder.owner().toString(), "holds",
					"Since " + holder.since().truncatedTo(ChronoUnit.SECONDS) + ", with the token " + holder.token()));
		}
		lock.waiters()
			.forEach((waiter) -> rows.add(new Row(waiter.member().toString(), "waits",
					"Since " + waiter.since().truncatedTo(ChronoUnit.SECONDS))));
		return new Lookup(true, "The lock '" + name + "' is "
				+ ((holder != null) ? "held by " + holder.owner() : "not held") + ". Waiting: " + lock.waiting(), rows);
	}

	public static Lookup failed(String reason) {
		return new Lookup(false, reason, List.of());
	}

	public record Row(String member, String state, String detail) {
	}

}
