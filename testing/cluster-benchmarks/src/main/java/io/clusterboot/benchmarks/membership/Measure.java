package io.clusterboot.benchmarks.membership;

/**
 * What happens to a cluster. The constants are the values of an option.
 */
enum Measure {

	form, join, leave, crash, silent, idle

}
