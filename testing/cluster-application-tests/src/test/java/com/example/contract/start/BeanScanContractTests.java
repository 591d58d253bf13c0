package com.example.contract.start;

import java.util.List;

import com.example.contract.Members;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.stereotype.Component;

import static org.assertj.core.api.Assertions.assertThat;

/** A library may look at each bean while an application with an entity starts. */
@Tag("slow")
@Tag("patient")
class BeanScanContractTests {

	@RegisterExtension
	final Members members = new Members();

	@Test
	void anEntityWorksAfterAScanOfAllBeans() {
		ApplicationContext member = this.members.start((context) -> context.register(Inventory.class, Ticket.class));
		Tickets tickets = member.getBean(ClusterEntities.class).get(Tickets.class, "desk");
		assertThat(List.of(tickets.next(), tickets.next())).containsExactly(1, 2);
	}

	record Inventory(ApplicationContext context) implements SmartInitializingSingleton {

		@Override
		public void afterSingletonsInstantiated() {
			assertThat(this.context.getBeanDefinitionNames()).allSatisfy(this.context::getBean);
			assertThat(this.context.getBeansWithAnnotation(Component.class)).isNotEmpty();
		}

	}

	interface Tickets {

		int next();

	}

	@ClusterEntity(Tickets.class)
	static class Ticket implements Tickets {

		private int last;

		@Override
		public int next() {
			return ++this.last;
		}

	}

}
