package io.clusterboot;

import io.clusterboot.spring.AbstractPublicApiTests;
import io.clusterboot.spring.MainClasses;

/**
 * Tests the public API of this module and those that it brings.
 */
class PublicApiTests extends AbstractPublicApiTests {

	PublicApiTests() {
		super(MainClasses.in("io.clusterboot"));
	}

}
