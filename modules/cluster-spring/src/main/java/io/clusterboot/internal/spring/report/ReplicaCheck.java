package io.clusterboot.internal.spring.report;

import java.util.List;

/**
 * Finds one kind of {@link LocalItem}. It creates no bean, and runs repeatedly. A feature
 * adds its check to the report by declaring it as a bean.
 */
public interface ReplicaCheck {

	List<LocalItem> find(Inspection application);

	/**
	 * Returns how the ids begin that also concern the members of other applications. Such
	 * items are logged as soon as there is any other member.
	 */
	default List<String> idsSharedWithOtherApplications() {
		return List.of();
	}

}
