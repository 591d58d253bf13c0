package io.clusterboot.sample.tour;

/** An entity: the cluster has one counter for each name. */
interface Counter {

	String increment();

}
