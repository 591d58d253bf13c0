package com.example.auction;

import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Runs the example in {@code docs/reference/entities.md}. */
@SpringBootTest(classes = { RunningAuction.class, Bidding.class }, webEnvironment = WebEnvironment.NONE)
@ImportAutoConfiguration({ ClusterEntitiesAutoConfiguration.class, DataSourceAutoConfiguration.class,
		JdbcTemplateAutoConfiguration.class, JdbcClientAutoConfiguration.class })
@Tag("slow")
class AuctionTests {

	@Test
	void acceptsHigherBidsUntilItIsFencedOff(@Autowired Bidding bidding, @Autowired JdbcClient jdbc) throws Exception {
		jdbc.sql("create table lot (id varchar primary key, highest bigint, token bigint)").update();
		jdbc.sql("insert into lot values ('lot-12', 50, 0)").update();
		bidding.bid("lot-12", 100);
		assertThatExceptionOfType(BidTooLowException.class).isThrownBy(() -> bidding.bid("lot-12", 90));
		jdbc.sql("update lot set token = token + 1").update();
		assertThatExceptionOfType(HandlerFailedException.class).isThrownBy(() -> bidding.bid("lot-12", 200));
		assertThat(jdbc.sql("select highest from lot").query(Long.class).single()).isEqualTo(100);
	}

}
