package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.clusterboot.system.Deposit.Outcome;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

/**
 * Lets replicas keep {@link Accounts} in PostgreSQL, directs their {@link Teller
 * Tellers}, and compares what these have seen with the database.
 */
final class Bank {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final int BALANCES_AT_ONCE = 50;

	private final String name;

	private final Database database;

	private final int perSecond;

	/** So many deposits include some for each host, and take up to a second. */
	private final int sample;

	private final DepositJournal journal;

	/** Creates a bank with 10,000 accounts. */
	Bank(String name, List<ClusterProcess> replicas, String databaseUrl, int perSecond) throws IOException {
		this(name, replicas, databaseUrl, perSecond, 10_000);
	}

	/**
	 * Creates the tables, and configures replicas that have a database and do not run
	 * yet.
	 * @param perSecond the deposits of all replicas together
	 */
	Bank(String name, List<ClusterProcess> replicas, String databaseUrl, int perSecond, int accounts)
			throws IOException {
		this.name = name;
		this.database = new Database(databaseUrl);
		assertThat(perSecond).as("deposits per second").isPositive();
		this.perSecond = perSecond;
		this.sample = Math.min(100, perSecond);
		Path file = Files.createDirectories(Path.of("target", "deposits")).resolve(name).toAbsolutePath();
		this.journal = new DepositJournal(Files.writeString(file, ""));
		replicas
			.forEach((node) -> node.with("--" + Accounts.JOURNAL + "=" + file, "--" + Accounts.COUNT + "=" + accounts));
		// Deposits have no key, which would hide a call that runs twice. Without the
		// timeout, a frozen process would keep its rows locked.
		this.database.execute("""
				CREATE TABLE account (id int PRIMARY KEY, balance bigint DEFAULT 0, token bigint DEFAULT 0);
				CREATE TABLE deposit (id text, account int, amount int);
				INSERT INTO account SELECT generate_series(0, %d);
				ALTER DATABASE postgres SET idle_in_transaction_session_timeout = '5s'
				""".formatted(accounts - 1));
	}

	/** Creates replicas on this machine whose only locks are those of their shards. */
	static List<ClusterProcess> replicas(String name, int count, String databaseUrl, Path directory)
			throws IOException {
		ReplicaJar jar = ReplicaJar.prepare();
		return IntStream.range(0, count)
			.mapToObj((index) -> jar.create(name + "-" + index, directory.resolve("jobs"))
				.with("--replica.locks=false", "--replica.database=" + databaseUrl))
			.toList();
	}

	DepositJournal journal() {
		return this.journal;
	}

	/** Activates all accounts, and starts the deposits. */
	void open(List<ClusterProcess> nodes) {
		nodes.forEach(Bank::awaitReady);
		assertEntitiesHaveStoredBalances(nodes);
		depositFrom(nodes);
		nodes.forEach(this::awaitShare);
	}

	/** Divides the deposits among some nodes. Other nodes keep their rate. */
	void depositFrom(List<ClusterProcess> nodes) {
		nodes.forEach(Bank::awaitReady);
		int share = (this.perSecond + nodes.size() - 1) / nodes.size();
		nodes.forEach((node) -> Deployment.send(node, "PUT", "/deposits/" + share, ""));
	}

	private static void awaitReady(ClusterProcess node) {
		Fleet.untilAnswered(node::isReady, TIMEOUT, () -> node + " is ready");
	}

	/** Stops the deposits of some nodes, and waits for those that are open. */
	void stopDeposits(List<ClusterProcess> nodes) {
		nodes.forEach((node) -> Deployment.send(node, "PUT", "/deposits/0", ""));
		awaitEnd(nodes, Instant.now());
	}

	/** Shuts a node down. It makes deposits for as long as it would serve requests. */
	void terminate(ClusterProcess node, List<ClusterProcess> others) {
		depositFrom(others);
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
	}

	/** Waits until the deposits that some nodes have started before a time have ended. */
	void awaitEnd(List<ClusterProcess> callers, Instant time) {
		Fleet.until(() -> this.journal.deposits()
			.stream()
			.noneMatch((deposit) -> deposit.isOpen() && deposit.isFrom(callers) && deposit.start().isBefore(time)),
				TIMEOUT, () -> "the deposits of " + callers + " end");
	}

	/** Waits until a node answers a fifth of the new deposits. */
	void awaitShare(ClusterProcess host) {
		int before = this.journal.deposits().size();
		Fleet.until(() -> {
			List<Deposit> all = this.journal.deposits();
			return all.subList(Math.max(before, all.size() - this.sample), all.size())
				.stream()
				.filter((deposit) -> deposit.isAnsweredBy(host))
				.count() >= this.sample / 5;
		}, TIMEOUT, () -> host + " answers its share of the deposits");
	}

	/** Waits until shards have moved to a node, and none has moved for two seconds. */
	void awaitRebalance(ClusterProcess host) {
		awaitShare(host);
		Fleet.until(() -> this.journal.passivationsSince(Instant.now().minusSeconds(2)).isEmpty(), TIMEOUT,
				() -> "the shards stay where they are");
	}

	/** Waits until a sample of new deposits of some nodes is answered in a row. */
	Duration awaitService(List<ClusterProcess> callers) {
		int before = this.journal.deposits().size();
		return Fleet.until(() -> {
			List<Deposit> all = this.journal.deposits();
			int inARow = 0;
			for (int i = before; i < all.size() && inARow < this.sample; i++) {
				if (all.get(i).isFrom(callers)) {
					inARow = all.get(i).isAnswered() ? inARow + 1 : 0;
				}
			}
			return inARow == this.sample;
		}, TIMEOUT, () -> "the deposits of " + callers + " are answered");
	}

	void assertNoneFailedSince(Instant time) {
		assertNoneFailedBetween(time, Instant.MAX);
	}

	void assertNoneFailedBetween(Instant from, Instant to) {
		assertThat(this.journal.deposits())
			.filteredOn((deposit) -> deposit.start().isAfter(from) && deposit.start().isBefore(to))
			.isNotEmpty()
			.filteredOn((deposit) -> !deposit.isAnswered())
			.as("failed deposits")
			.isEmpty();
	}

	/** Stops the deposits, and checks each of them and each balance. */
	void audit(List<ClusterProcess> nodes) {
		stopDeposits(nodes);
		Map<Outcome, List<Deposit>> deposits = this.journal.deposits()
			.stream()
			.collect(Collectors.groupingBy(Deposit::outcome, TreeMap::new, Collectors.toList()));
		Set<String> ids = new HashSet<>(this.database.query("SELECT id FROM deposit"));
		Predicate<Deposit> isStored = (deposit) -> ids.contains(deposit.id());
		deposits.forEach((outcome, some) -> System.out.printf("measured: %s: %d deposits %s, %d of them stored%n",
				this.name, some.size(), outcome, some.stream().filter(isStored).count()));
		System.out.printf("measured: %s: %d writes fenced%n", this.name, this.journal.fencedWrites());
		assertAll(
				() -> assertThat(deposits.get(Outcome.CONFIRMED)).filteredOn(isStored.negate())
					.as("confirmed, but not stored")
					.isEmpty(),
				() -> assertThat(deposits.getOrDefault(Outcome.NOT_HANDLED, List.of())).filteredOn(isStored)
					.as("stored, but reported as not handled")
					.isEmpty(),
				() -> assertThat(deposits.getOrDefault(Outcome.ROLLED_BACK, List.of())).filteredOn(isStored)
					.as("stored, but rolled back")
					.isEmpty(),
				() -> assertThat(deposits.get(Outcome.UNEXPECTED_EXCEPTION)).as("unexpected exceptions").isNull(),
				() -> assertThat(this.database.query("SELECT id FROM deposit GROUP BY id HAVING count(*) > 1"))
					.as("stored twice")
					.isEmpty(),
				() -> assertThat(this.database.query("""
						SELECT a.id FROM account a LEFT JOIN deposit d ON d.account = a.id
						GROUP BY a.id HAVING a.balance <> coalesce(sum(d.amount), 0)
						""")).as("accounts whose balance is not the sum of their deposits").isEmpty(),
				() -> assertEntitiesHaveStoredBalances(nodes));
	}

	private void assertEntitiesHaveStoredBalances(List<ClusterProcess> nodes) {
		List<String> stored = this.database.query("SELECT id || '=' || balance FROM account ORDER BY id");
		for (int first = 0; first < stored.size(); first += BALANCES_AT_ONCE) {
			ClusterProcess node = nodes.get(first / BALANCES_AT_ONCE % nodes.size());
			assertThat(Shop.send(node, "GET", "/balances/" + first + "/" + BALANCES_AT_ONCE, "").body().lines())
				.as("balances of the entities, called from %s", node)
				.isEqualTo(stored.subList(first, first + BALANCES_AT_ONCE));
		}
	}

}
