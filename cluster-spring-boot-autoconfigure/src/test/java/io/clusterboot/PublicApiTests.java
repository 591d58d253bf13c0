package io.clusterboot;

import org.junit.jupiter.api.Tag;

import io.clusterboot.spring.AbstractPublicApiTests;
import io.clusterboot.spring.MainClasses;

/**
 * Tests the public API of this module and those that it brings.
 */
@Tag("slow")
class PublicApiTests extends AbstractPublicApiTests {

	PublicApiTests() {
		super(MainClasses.in("io.clusterboot"));
	}

}
