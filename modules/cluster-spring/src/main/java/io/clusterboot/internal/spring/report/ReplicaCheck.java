package io.clusterboot.internal.spring.report;

import java.util.List;

/** Finds one kind of {@link LocalItem}. It creates no bean, and runs repeatedly. */
public interface ReplicaCheck {

	List<LocalItem> find(Inspection application);

}
