package io.clusterboot.internal.entities;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.entities.protocol.IdList;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Polls the list of the ids that are always on. After a failure, the last list stays. */
final class IdReader extends Poller {

	/** The method of a call that asks a host for a poll. No entity can have it. */
	static final String REFRESH = "clusterboot.refresh";

	private static final String KEEPS_LIST = ". This member keeps its last list, if it has one";

	private final String type;

	private final EntityType.Listing listing;

	private final Consumer<IdList> host;

	private final Notices notices;

	/** What the host has got, if all of it was valid. */
	private @Nullable Set<String> accepted;

	/**
	 * Creates a reader.
	 * @param host takes a changed list, or throws a {@link Refusal}
	 */
	IdReader(String type, EntityType.Listing listing, Consumer<IdList> host, Notices notices) {
		super(TimeUnit.MILLISECONDS.convert(listing.interval()));
		this.type = type;
		this.listing = listing;
		this.host = host;
		this.notices = notices;
	}

	@Override
	void poll() {
		Set<String> ids = query(this.listing.ids()::list);
		String fault = null;
		if (!ids.equals(this.accepted)) {
			List<String> valid = new ArrayList<>();
			for (String id : ids) {
				try {
					valid.add(new EntityKey(this.type, Objects.requireNonNullElse(id, "")).id());
				}
				catch (IllegalArgumentException ex) {
					fault = Printable.clause(ex.getMessage()) + ". The other ids are on";
				}
			}
			try {
				this.host.accept(new IdList(valid));
				this.accepted = (fault == null) ? ids : null;
			}
			catch (Refusal ex) {
				report(ex.getMessage() + KEEPS_LIST, "", null);
				return;
			}
		}
		if (fault != null) {
			report(fault, ". Correct the EntityIds bean", null);
		}
		else {
			this.problem = null;
		}
	}

	@Override
	void onFailure(@Nullable String cause, @Nullable Throwable exception) {
		report(cause + KEEPS_LIST, ". New ids do not start, and removed ones do not stop. "
				+ "Correct the EntityIds bean, and give its query a timeout", exception);
	}

	private void report(String detail, String advice, @Nullable Throwable exception) {
		String message = Printable.of("Ids of " + this.type + " cannot be read: " + detail);
		this.notices.log(Level.WARN, "entities.ids-unread", this.type, message + advice,
				(this.problem == null) ? exception : null);
		this.problem = new Problem(EntityProblem.UNREAD_IDS, message);
	}

	/** The host has no room for a list. */
	static final class Refusal extends RuntimeException {

		private static final long serialVersionUID = 1;

		Refusal(String message) {
			super(message);
		}

	}

}
