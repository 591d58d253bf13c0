package io.clusterboot.internal.spring.feature;

import org.springframework.beans.factory.ListableBeanFactory;

/**
 * A bean through which another library takes the locks of the cluster. An application
 * with such a bean gets the warnings about its quorum.
 */
public interface LockAdapter {

	/**
	 * Returns whether the library runs jobs of the application, which keep its process
	 * running. It creates no bean, and is only asked of an adapter that exists.
	 */
	default boolean hasJobs(ListableBeanFactory beans) {
		return false;
	}

}
