package io.clusterboot.spring.autoconfigure.entities;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.example.contract.entities.EntityApplications;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests calls that wait for the start of an application without a cluster. */
class EarlyCallOrderTests {

	@Test
	void callsBeforeAndAfterTheStartKeepTheirOrder() {
		EntityApplications.local(Dispensing.class, Customer.class).run((context) -> {
			Customer customer = context.getBean(Customer.class);
			assertThat(customer.dispenser.draw().join()).isEqualTo(4);
			assertThat(customer.numbers).map(CompletableFuture::join).containsExactly(1, 2, 3);
		});
	}

	interface Dispenser {

		CompletableFuture<Integer> draw();

	}

	@ClusterEntity(Dispenser.class)
	static class Dispensing implements Dispenser {

		private int number;

		@Override
		public CompletableFuture<Integer> draw() {
			return CompletableFuture.completedFuture(++this.number);
		}

	}

	static class Customer {

		final Dispenser dispenser;

		final List<CompletableFuture<Integer>> numbers;

		Customer(ClusterEntities entities) {
			this.dispenser = entities.get(Dispenser.class, "a");
			this.numbers = Stream.generate(this.dispenser::draw).limit(3).toList();
		}

	}

}
