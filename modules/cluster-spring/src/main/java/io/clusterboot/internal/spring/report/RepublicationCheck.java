package io.clusterboot.internal.spring.report;

import java.util.List;

import org.springframework.core.env.Environment;

/**
 * Finds that Spring Modulith publishes all outstanding events again at a start. It is a
 * hint, as idempotent listeners do not mind.
 */
public record RepublicationCheck(Environment environment) implements ReplicaCheck {

	private static final String PROPERTY = "spring.modulith.events.republish-outstanding-events-on-restart";

	/** Spring Modulith reads it if the other one is not set. */
	private static final String FORMER_PROPERTY = "spring.modulith.republish-outstanding-events-on-restart";

	@Override
	public List<LocalItem> find(Inspection application) {
		if (!this.environment.getProperty(PROPERTY, Boolean.class,
				this.environment.getProperty(FORMER_PROPERTY, Boolean.class, false))) {
			return List.of();
		}
		return List.of(new LocalItem("modulith-republication",
				"A member that starts also republishes the events that other members are still handling.",
				"Unless all listeners are idempotent, set `" + PROPERTY + "=false`. In a method with @Scheduled and "
						+ "@OnOneMember, call `resubmitIncompletePublicationsOlderThan(Duration.ofMinutes(10))` of "
						+ "the bean IncompleteEventPublications, with a time that no listener exceeds",
				true));
	}

}
