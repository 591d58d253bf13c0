package io.clusterboot.spring.test;

import io.clusterboot.spring.AbstractPublicApiTests;

/**
 * Tests the public API of the test kit.
 */
class PublicApiTests extends AbstractPublicApiTests {

}
