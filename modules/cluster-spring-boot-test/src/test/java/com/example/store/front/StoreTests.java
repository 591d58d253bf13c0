package com.example.store.front;

import com.example.store.billing.BillingApplication;
import com.example.store.orders.OrdersApplication;
import io.clusterboot.spring.test.AutoConfigureTestCluster;
import io.clusterboot.spring.test.TestApplication;
import io.clusterboot.spring.test.TestCluster;
import io.clusterboot.spring.test.TestMember;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The example of several applications in the manual.
 */
@SpringBootTest
@AutoConfigureTestCluster(members = 1, applications = @TestApplication(name = "orders",
		classes = OrdersApplication.class, properties = "orders.currency=EUR"))
class StoreTests {

	@Autowired
	private TestCluster cluster;

	@Test
	void ordersAreInEuros() {
		int port = this.cluster.members("orders").get(0).webPort();
		RestClient orders = RestClient.create("http://localhost:" + port);
		assertThat(orders.get().uri("/currency").retrieve().body(String.class)).isEqualTo("EUR");
	}

	@Test
	void billingSendsInvoicesOnceItHasJoined() {
		TestMember billing = this.cluster.add("billing", BillingApplication.class,
				"spring.main.web-application-type=none");
		assertThat(this.cluster.ownerOf("invoices")).isSameAs(billing);
	}

}
