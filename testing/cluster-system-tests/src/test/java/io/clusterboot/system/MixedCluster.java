package io.clusterboot.system;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The part of {@link ReleasedUpdateIT} that checks, between two steps, that three nodes
 * of either build agree on members, roles, rate limits and suspensions, and answer for
 * each other.
 */
final class MixedCluster {

	static final int SHELVES = 12;

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	/** The roles of each node. Each build leads the second role at some time. */
	private static final List<String> ROLES = List.of("pricing", "pricing,stock", "pricing,stock");

	/** So many that each node is likely to own a bucket. */
	private static final int CUSTOMERS_PER_STEP = 6;

	private final List<String> customersWithoutTokens = new ArrayList<>();

	private final List<String> sentMailings = new ArrayList<>();

	private final Fleet fleet;

	MixedCluster(Fleet fleet) {
		this.fleet = fleet;
	}

	static void assignRoles(List<ClusterProcess> nodes) {
		for (int i = 0; i < nodes.size(); i++) {
			nodes.get(i).with("--clusterboot.roles=" + ROLES.get(i));
		}
	}

	void check() {
		awaitMembers();
		awaitRoleLeaders();
		checkRateLimits();
		awaitLookUps();
		awaitShelves();
		awaitServices();
		checkMailings();
		// The journal shows whether such a direct call has waited for the run of its job.
		this.fleet.nodes().forEach((node) -> Shop.call(node, "POST", "/recount"));
	}

	/** A {@code lockAtLeastFor} holds on all nodes, also after its node has stopped. */
	private void checkMailings() {
		for (ClusterProcess node : this.fleet.nodes()) {
			assertThat(this.sentMailings).as("mailings that %s sends again", node)
				.noneMatch((mailing) -> sendsMailing(node, mailing));
			String mailing = "mailing-" + this.sentMailings.size();
			Fleet.until(() -> sendsMailing(node, mailing), TIMEOUT, () -> node + " sends " + mailing);
			this.sentMailings.add(mailing);
		}
	}

	static boolean sendsMailing(ClusterProcess node, String name) {
		return Shop.call(node, "POST", "/mailings/" + name).asBoolean();
	}

	/** Each node knows the handlers of all members, and reaches the singleton. */
	private void awaitServices() {
		awaitAtEachNode("/actuator/cluster/services", "the handlers of all members",
				(json) -> json.findValuesAsString("handlersKnown").equals(List.of("true", "true", "true")));
		awaitAtEachNode("/auction", "an answer of the singleton", (answer) -> answer.has("api"));
	}

	/** The entities that are always on have moved without a call. */
	private void awaitShelves() {
		awaitAtEachNode("/actuator/cluster/entities", "twelve active shelves",
				(json) -> json.path("hosts")
					.valueStream()
					.filter((host) -> host.path("type").asString().equals("Shelf"))
					.mapToInt((host) -> host.path("instances").asInt(0))
					.sum() == SHELVES);
	}

	/** The listeners have received each member that came, and each one that went. */
	private void awaitMembers() {
		List<String> expected = IntStream.range(0, ROLES.size())
			.mapToObj((i) -> this.fleet.node(i).address() + " " + ROLES.get(i))
			.sorted()
			.toList();
		awaitAtEachNode("/members", "the members " + expected,
				(members) -> members.valueStream().map(MixedCluster::describe).sorted().toList().equals(expected));
	}

	private static String describe(JsonNode member) {
		return member.path("address").asString() + " "
				+ String.join(",", member.path("roles").valueStream().map(JsonNode::asString).toList());
	}

	private void awaitRoleLeaders() {
		List<String> stock = List.of(this.fleet.node(1).address(), this.fleet.node(2).address());
		awaitAtEachNode("/role-leaders", "the role leaders that the first node reports",
				(leaders) -> leaders.has("pricing") && stock.contains(leaders.path("stock").asString(""))
						&& this.fleet.node(0)
							.report()
							.filter((report) -> report.json().path("roleLeaders").equals(leaders))
							.isPresent());
	}

	/** Empty buckets have moved with their tokens, and all nodes share new ones. */
	private void checkRateLimits() {
		this.customersWithoutTokens.forEach(
				(customer) -> awaitAtEachNode("/quotas/" + customer, "no tokens", (tokens) -> tokens.asLong() == 0));
		for (int i = 0; i < CUSTOMERS_PER_STEP; i++) {
			// A node that has just started can seem silent, so this tries further keys.
			Fleet.until(this::shareNewBucket, TIMEOUT, () -> "all nodes take their tokens from one bucket");
		}
	}

	private boolean shareNewBucket() {
		String customer = UUID.randomUUID().toString();
		List<Long> left = this.fleet.nodes()
			.stream()
			.map((node) -> Shop.call(node, "POST", "/quotas/" + customer).asLong())
			.toList();
		return left.equals(List.of(2L, 1L, 0L)) && this.customersWithoutTokens.add(customer);
	}

	/** A look-up is not ok if a member does not understand the question. */
	private void awaitLookUps() {
		for (String item : List.of("caches/prices", "locks/till", "entities/Account/0")) {
			awaitAtEachNode("/actuator/cluster/" + item, "a complete answer",
					(answer) -> answer.path("ok").asBoolean() && answer.path("members").has(0));
		}
	}

	/** A command at one node takes the singletons away from another, and is undone. */
	void checkStandby(ClusterProcess commander, ClusterProcess member) {
		String move = "{\"operation\":\"move\",\"singleton\":\"inventory\",\"to\":\"%s\"}".formatted(member.address());
		Fleet.until(
				() -> commander.report().filter((report) -> ownsSingletons(report, member)).isPresent()
						|| Shop.send(commander, "POST", "/actuator/cluster", move).statusCode() == 204,
				TIMEOUT, () -> member + " owns a singleton");
		command(commander, "standby", member);
		this.fleet.await(this.fleet.nodes(), TIMEOUT, member + " is on standby, and owns no singleton",
				(report) -> isOnStandby(report, member) && report.json().path("singletons").has(0)
						&& !ownsSingletons(report, member));
		command(commander, "activate", member);
		this.fleet.await(this.fleet.nodes(), TIMEOUT, member + " is active", (report) -> !isOnStandby(report, member));
	}

	static boolean isOnStandby(ClusterReport report, ClusterProcess member) {
		return report.member(member.address())
			.filter((json) -> json.path("metadata").path("clusterboot.standby").asString("").equals("true"))
			.isPresent();
	}

	private static boolean ownsSingletons(ClusterReport report, ClusterProcess member) {
		return report.json().path("singletons").findValuesAsString("owner").contains(member.address());
	}

	private static void command(ClusterProcess commander, String operation, ClusterProcess member) {
		HttpResponse<String> response = Shop.send(commander, "POST", "/actuator/cluster/" + member.address(),
				"{\"operation\":\"" + operation + "\"}");
		assertThat(response.statusCode()).as("%s of %s: %s", operation, member, response.body()).isEqualTo(204);
	}

	private void awaitAtEachNode(String path, String what, Predicate<JsonNode> condition) {
		for (ClusterProcess node : this.fleet.nodes()) {
			Fleet.until(() -> node.get(path).filter(condition).isPresent(), TIMEOUT,
					() -> "%s shows %s at %s: %s".formatted(node, what, path, node.get(path)));
		}
	}

}
