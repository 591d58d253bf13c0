package io.clusterboot.benchmarks.ownership;

/** Whether a member is the leader. */
enum Role {

	follower, leader

}
