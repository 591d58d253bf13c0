/**
 * Test kit for applications that are members of a cluster. Start with
 * {@link io.clusterboot.spring.test.AutoConfigureTestCluster} for several members in one
 * test, or with {@link io.clusterboot.spring.test.FakeCluster} for unit tests.
 */
@NullMarked
package io.clusterboot.spring.test;

import org.jspecify.annotations.NullMarked;
