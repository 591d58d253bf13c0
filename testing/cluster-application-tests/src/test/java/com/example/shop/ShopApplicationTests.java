package com.example.shop;

import java.time.Duration;

import io.clusterboot.Cluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;

// other tests of this module expect that no application runs
@DirtiesContext
@Tag("slow")
@SpringBootTest
class ShopApplicationTests {

	@Autowired
	private Cluster cluster;

	@Test
	void isAMemberOfACluster() {
		Awaitility.await().atMost(Duration.ofSeconds(10)).until(() -> this.cluster.state().members().size() == 1);
	}

}
