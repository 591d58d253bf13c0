package io.clusterboot.ctl;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.google.gson.JsonObject;
import io.clusterboot.ctl.Clusterctl.Address;

/** Describes what a member that drains still has. */
final class RemainingWork {

	private static final int MAX_NAMES = 10;

	private RemainingWork() {
	}

	/**
	 * Returns the work of a member as text.
	 * @param jobs reads all jobs, if the member has a singleton
	 * @param hosts reads the hosts of all entities, if the member is one
	 */
	static String describe(Address member, JsonObject cluster, Supplier<List<JsonObject>> jobs,
			Supplier<List<JsonObject>> hosts) {
		if (!Report.knowsOwners(cluster, "singletons")) {
			return "its work, which no leader knows at the moment";
		}
		List<JsonObject> singletons = ownedBy(member, Report.list(cluster, "singletons"));
		List<JsonObject> locks = Report.list(cluster, "locks");
		List<String> work = new ArrayList<>();
		List<JsonObject> running = singletons.isEmpty() ? List.of()
				: ownedBy(member, jobs.get()).stream().filter(JobReport::isRunning).toList();
		List<String> named = running.stream().map((job) -> Report.text(job, "singleton")).toList();
		add(work, "running jobs", running);
		add(work, "singletons",
				singletons.stream().filter((entry) -> !named.contains(Report.text(entry, "name"))).toList());
		if (Report.list(cluster, "members").stream().filter(member::matches).anyMatch(RemainingWork::hostsEntities)) {
			addShards(work, member, hosts.get());
		}
		add(work, "locks", ownedBy(member, locks));
		if (locks.size() >= Report.MAX_LOCKS) {
			work.add("any locks beyond the " + Report.MAX_LOCKS + " that the member lists");
		}
		return work.isEmpty() ? "the shutdown delay or the other members; it has no singleton and no lock"
				: String.join("; ", work);
	}

	private static boolean hostsEntities(JsonObject member) {
		return member.get("metadata") instanceof JsonObject metadata && metadata.has("clusterboot.entities");
	}

	private static void addShards(List<String> work, Address member, List<JsonObject> hosts) {
		List<JsonObject> types = hosts.stream()
			.filter((host) -> Report.text(host, "member").equalsIgnoreCase(member.text()))
			.toList();
		for (JsonObject type : types) {
			if (type.has("noAnswer")) {
				work.add("any shards of entities, which the member does not know");
				return;
			}
			int shards = type.get("shards").getAsInt();
			if (shards > 0) {
				work.add(shards + ((shards == 1) ? " shard" : " shards") + " of '" + Report.text(type, "type") + "'");
			}
			else if (type.get("instances").getAsInt() > 0) {
				work.add("interrupted entities of '" + Report.text(type, "type") + "'");
			}
		}
	}

	private static List<JsonObject> ownedBy(Address member, List<JsonObject> owned) {
		return owned.stream().filter((entry) -> Report.text(entry, "owner").equalsIgnoreCase(member.text())).toList();
	}

	private static void add(List<String> work, String kind, List<JsonObject> entries) {
		if (!entries.isEmpty()) {
			String names = entries.stream()
				.limit(MAX_NAMES)
				.map((entry) -> "'" + Report.text(entry, "name") + "'")
				.collect(Collectors.joining(", "));
			work.add(kind + " " + names
					+ ((entries.size() > MAX_NAMES) ? " and " + (entries.size() - MAX_NAMES) + " more" : ""));
		}
	}

}
