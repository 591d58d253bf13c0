package io.clusterboot.spring.test;

import org.junit.jupiter.api.Tag;

import io.clusterboot.spring.AbstractPublicApiTests;
import io.clusterboot.spring.MainClasses;

/**
 * Tests the public API of the test kit.
 */
@Tag("slow")
class PublicApiTests extends AbstractPublicApiTests {

	PublicApiTests() {
		super(MainClasses.in("io.clusterboot.spring.test"));
	}

}
