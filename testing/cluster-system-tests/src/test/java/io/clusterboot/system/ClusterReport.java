package io.clusterboot.system;

import java.util.List;
import java.util.Optional;

import tools.jackson.databind.JsonNode;

/**
 * The answer of {@code /actuator/cluster}.
 */
public record ClusterReport(JsonNode json) {

	public boolean agreed() {
		return this.json.path("agreed").asBoolean();
	}

	public String clusterId() {
		return this.json.path("clusterId").asString("");
	}

	public String leader() {
		return this.json.path("leader").asString("");
	}

	public boolean isPrimary() {
		return this.json.path("primary").asBoolean();
	}

	public int size() {
		return this.json.path("members").size();
	}

	/**
	 * Returns whether the cluster has this number of members, all of them UP and
	 * reachable, and all agree.
	 */
	public boolean isComplete(int size) {
		return size() == size && agreed() && this.json.path("members")
			.valueStream()
			.allMatch(
					(member) -> member.path("status").asString().equals("UP") && member.path("reachable").asBoolean());
	}

	public Optional<JsonNode> member(String address) {
		return this.json.path("members")
			.valueStream()
			.filter((member) -> member.path("address").asString().equals(address))
			.reduce((first, second) -> second);
	}

	/** Returns why a member is unreachable, or nothing if it is reachable. */
	public Optional<String> evidence(String address) {
		return evidence("unreachable", address);
	}

	/** Returns id, contact and size of each other cluster with the same name. */
	public List<String> foreignClusters() {
		return this.json.path("foreignClusters")
			.valueStream()
			.map((cluster) -> cluster.path("clusterId").asString() + " " + cluster.path("contact").asString() + " "
					+ cluster.path("size").asInt())
			.toList();
	}

	/** Returns why observers report a member that is still considered reachable. */
	public Optional<String> suspicion(String address) {
		return evidence("suspected", address);
	}

	private Optional<String> evidence(String list, String address) {
		return this.json.path(list)
			.valueStream()
			.filter((entry) -> entry.path("member").asString().equals(address))
			.map((entry) -> entry.path("evidence").asString())
			.findFirst();
	}

	/** Returns the messages of the problems of one type that a member has. */
	List<String> problems(String type, String member) {
		return this.json.path("problems")
			.valueStream()
			.filter((problem) -> problem.path("type").asString().equals(type)
					&& problem.path("member").asString().equals(member))
			.map((problem) -> problem.path("message").asString())
			.toList();
	}

	public int unreachable() {
		return this.json.path("unreachable").size();
	}

	public String incarnation(String address) {
		return member(address).map((member) -> member.path("incarnation").asString()).orElse("");
	}

	public String status(String address) {
		return member(address).map((member) -> member.path("status").asString()).orElse("REMOVED");
	}

}
