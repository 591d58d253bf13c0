package io.clusterboot.internal.spring.cache.hibernate;

import java.util.List;

import io.clusterboot.internal.spring.report.Inspection;
import io.clusterboot.internal.spring.report.LocalItem;
import io.clusterboot.internal.spring.report.ReplicaCheck;

/** Finds the regions of Hibernate whose changes stay on this member. */
public final class HibernateCheck implements ReplicaCheck {

	@Override
	public List<LocalItem> find(Inspection application) {
		if (!application.once(this, () -> HibernatePostProcessor.isPresent("org.hibernate.SessionFactory"))) {
			return List.of();
		}
		String enable = "Set `" + HibernatePostProcessor.PROPERTY + "=true`";
		return RegionCheck.findUncovered(application.beans())
			.entrySet()
			.stream()
			.map((region) -> new LocalItem("region:" + region.getKey(),
					"After a change on one member, Hibernate reads the old data on the others.",
					region.getValue().equals(RegionCheck.UNLISTED) ? enable
							: "Mend the regions that " + region.getValue() + ". " + enable))
			.toList();
	}

}
