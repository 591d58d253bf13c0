package io.clusterboot.spring.autoconfigure.ownership;

import io.clusterboot.ownership.OwnershipRevokedEvent;

import org.springframework.context.event.EventListener;

/** A bean that notes in the {@link Journal} when its member gives up work. */
public record Releases(Journal journal) {

	@EventListener
	void onRevoked(OwnershipRevokedEvent event) {
		this.journal.add("released " + event.key());
	}

}
