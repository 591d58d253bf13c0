package io.clusterboot;

import io.clusterboot.spring.AbstractPublicApiTests;

/**
 * Tests the public API of this module and those that it brings.
 */
class PublicApiTests extends AbstractPublicApiTests {

	PublicApiTests() {
		super("classpath*:");
	}

}
