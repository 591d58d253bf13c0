package io.clusterboot.spring.test;

import io.clusterboot.spring.AbstractPublicApiTests;
import io.clusterboot.spring.MainClasses;

/**
 * Tests the public API of the test kit.
 */
class PublicApiTests extends AbstractPublicApiTests {

	PublicApiTests() {
		super(MainClasses.in("io.clusterboot.spring.test"));
	}

}
