package io.clusterboot;

import io.clusterboot.spring.AbstractPublicApiTests;

/** Tests the public API of this module. */
class PublicApiTests extends AbstractPublicApiTests {

}
