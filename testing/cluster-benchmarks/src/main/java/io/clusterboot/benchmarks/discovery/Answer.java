package io.clusterboot.benchmarks.discovery;

/**
 * What has become of a request.
 *
 * @param sent when the request was sent, in milliseconds since the first one
 * @param failed whether an error or the timeout ended the request
 * @param text the names of the two instances that have answered, or the failure
 */
record Answer(long sent, boolean failed, String text) {

}
