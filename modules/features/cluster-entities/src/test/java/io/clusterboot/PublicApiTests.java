package io.clusterboot;

import io.clusterboot.spring.AbstractPublicApiTests;
import org.junit.jupiter.api.Tag;

/** Tests the public API of this module. */
@Tag("slow")
class PublicApiTests extends AbstractPublicApiTests {

}
