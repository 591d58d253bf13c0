package com.example.auction;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The example in {@code docs/reference/entities.md}. */
@ClusterEntity(Auction.class)
class RunningAuction implements Auction, EntityLifecycle {

	private final JdbcClient jdbc;

	private EntityContext context;

	private long highest;

	RunningAuction(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Override
	@Transactional
	public void activate(EntityContext context) {
		this.context = context;
		update("update lot set token = ? where id = ? and token <= ?", context.token());
		this.highest = this.jdbc.sql("select highest from lot where id = ?")
			.param(context.id())
			.query(Long.class)
			.single();
	}

	@Override
	public void bid(long amount) throws BidTooLowException {
		if (amount <= this.highest) {
			throw new BidTooLowException("The highest bid is " + this.highest);
		}
		update("update lot set highest = ? where id = ? and token <= ?", amount);
		this.highest = amount;
	}

	private void update(String sql, long value) {
		if (this.jdbc.sql(sql).params(value, this.context.id(), this.context.token()).update() == 0) {
			throw new IllegalStateException("The lot does not exist, or has a newer instance");
		}
	}

}
