package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityDeadlines;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of a {@link Replica} that opens offers, which are entities with a deadline. No
 * further call reaches an offer, and most become idle before they expire.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Offers.ENABLED)
class Offers {

	static final String ENABLED = "offers.enabled";

	private static final Logger logger = LoggerFactory.getLogger(Offers.class);

	/** For several polls, and for a pool that has lost its connections. */
	private static final Duration CATCH_UP = Duration.ofSeconds(20);

	static void prepare(Database database, List<ClusterProcess> nodes) {
		database.execute("""
				CREATE TABLE offer (id text PRIMARY KEY, due bigint, open boolean, token bigint);
				CREATE TABLE expiry (id text, at bigint)
				""");
		nodes.forEach((node) -> node.with("--" + ENABLED));
	}

	/**
	 * Waits until each offer that was due at a time has expired, and returns how many
	 * have.
	 */
	static int check(Database database, Instant time) {
		String overdue = "SELECT id FROM offer WHERE open AND due < " + time.toEpochMilli();
		Fleet.until(() -> database.query(overdue).isEmpty(), CATCH_UP,
				() -> "these offers expire: " + database.query(overdue));
		assertThat(database
			.query("SELECT id FROM expiry JOIN offer USING (id) GROUP BY id, due HAVING count(*) > 1 OR min(at) < due"))
			.as("offers that have expired twice or early")
			.isEmpty();
		return database.query("SELECT id FROM expiry").size();
	}

	@Bean
	EntityDeadlines openOffers(JdbcTemplate jdbc) {
		return (time) -> jdbc.queryForList("SELECT id FROM offer WHERE open AND due <= ?", String.class,
				time.toEpochMilli());
	}

	@Bean
	ApplicationRunner seller(ClusterEntities entities) {
		return (arguments) -> Workload.startThread("offers", () -> {
			while (!Thread.interrupted()) {
				LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
				try {
					entities.get(Offer.class, UUID.randomUUID().toString())
						.open(System.currentTimeMillis() + ThreadLocalRandom.current().nextInt(30_000));
				}
				catch (RuntimeException ex) {
					logger.info("An offer may not be open: {}", ex.toString());
				}
			}
		});
	}

	interface Offer {

		void open(long due);

	}

	@ClusterEntity(value = Offer.class, idleTimeout = "4s", deadlines = "openOffers")
	static class StoredOffer implements Offer, EntityLifecycle {

		private final JdbcTemplate jdbc;

		private EntityContext context;

		StoredOffer(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			this.jdbc
				.queryForList("UPDATE offer SET token = ? WHERE id = ? AND token <= ? AND open RETURNING due",
						Long.class, context.token(), context.id(), context.token())
				.forEach(this::expireAt);
		}

		@Override
		public void open(long due) {
			this.jdbc.update("INSERT INTO offer VALUES (?, ?, true, ?)", this.context.id(), due, this.context.token());
			expireAt(due);
		}

		@Override
		@Transactional
		public void runTimer(Runnable task) {
			task.run();
		}

		/**
		 * Some attempts fail halfway, so that only the rollback prevents a second expiry.
		 */
		private void expireAt(long due) {
			this.context.schedule(Duration.ofMillis(due - System.currentTimeMillis()), () -> {
				long now = System.currentTimeMillis();
				this.jdbc.update("INSERT INTO expiry VALUES (?, ?)", this.context.id(), now);
				Assert.state(due % 10 != 0 || now > due + 500, "The first attempt fails on purpose");
				Assert.state(this.jdbc.update("UPDATE offer SET open = false WHERE id = ? AND token = ?",
						this.context.id(), this.context.token()) == 1, "The offer has a newer instance");
			});
		}

	}

}
