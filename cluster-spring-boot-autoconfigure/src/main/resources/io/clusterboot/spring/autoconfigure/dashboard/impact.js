/**
 * Works out which work a command for a member would stop.
 */
import { isStandby } from "./panels.js";

const MAX_NAMES = 5;

const isActive = (member) => member.status === "UP" && member.reachable && !isStandby(member);
const entityTypes = (member) => member.metadata["clusterboot.entities"]?.split(",").filter(Boolean) ?? [];

/**
 * Returns the warnings, followed by the remedy; empty if other members continue all work.
 * @param sources the answers of the endpoint
 */
export function warningsFor(operation, address, sources) {
	if (operation === "activate") {
		return [];
	}
	const [cluster, jobs, services] = ["cluster", "jobs", "services"].map((name) => sources.current(name));
	const member = cluster?.members.find((member) => member.address === address);
	const unknown = (cluster && jobs && services) ? [] : ["The page is out of date, so it cannot tell all that this command will stop."];
	if (!member) {
		return unknown;
	}
	const restart = (operation === "down") ? `when ${address} has joined again` : `when you restart the application at ${address}`;
	if (operation !== "standby" && endsQuorum(operation, address, cluster)) {
		return [`All jobs, locks and entities of the cluster will stop, because the other members have no quorum without the vote of ${address}.`,
			`They resume ${restart}, provided that no other voter is missing. Restart each seed node that has left, even if its process still runs. To continue without the missing seed nodes, end their processes and use Take over, which this page will then offer.`];
	}
	const stopped = isActive(member) ? lastFor(member, cluster, jobs?.jobs ?? [], services?.services ?? []) : [];
	const remedy = `This work resumes ${(operation === "standby") ? "when you press Activate for this member" : restart}, or when you start or activate another member that can run it.`;
	return [...(stopped.length > 0) ? [`Work will stop, because ${address} is the last active member for ${stopped.join("; ")}.`, remedy] : [], ...unknown];
}

/** Repeats the rule of VoterSet.isMajority. */
function endsQuorum(operation, address, { voters, witness, settings }) {
	const present = voters.filter(({ state }) => state === "votes-here");
	if (!present.some((voter) => voter.address === address)) {
		return false;
	}
	const remaining = present.length - 1;
	// The seed node that decides a tie passes that right on when it leaves.
	const losesTie = operation === "down" && voters[0].address === address;
	return {
		seeds: 2 * remaining < voters.length || (2 * remaining === voters.length && losesTie),
		witness: remaining === 0 || witness === "silent",
	}[settings.inForce?.quorumMode] ?? false;
}

/** Describes what no other active member can do. */
function lastFor(member, { members, singletons = [] }, jobs, services) {
	const others = members.filter((other) => other !== member && isActive(other));
	const roles = new Map(jobs.map((job) => [job.singleton, job.role]));
	const hasSuccessor = (name) => others.some((other) =>
		other.application === member.application && (!roles.get(name) || other.roles.includes(roles.get(name))));
	const owned = new Set([...singletons.filter(({ owner }) => owner === member.address).map(({ name }) => name),
		...jobs.filter(({ owner }) => owner === member.address).map(({ singleton }) => singleton)]);
	return [
		describe("job or singleton", "jobs and singletons", [...owned].filter((name) => !hasSuccessor(name))),
		describe("entity type", "entity types", entityTypes(member).filter((type) => !others.some((other) => entityTypes(other).includes(type)))),
		describe("handler", "handlers", services.filter(({ available, waiting }) => [...available, ...waiting].join() === member.address)
			.flatMap(({ handlers }) => handlers.map(({ name }) => name))),
		describe("role", "roles", member.roles.filter((role) => role !== "lighthouse" && !others.some((other) => other.roles.includes(role)))),
	].filter(Boolean);
}

function describe(one, many, names) {
	const more = (names.length > MAX_NAMES) ? ` and ${names.length - MAX_NAMES} more` : "";
	return names.length > 0 && `the ${(names.length === 1) ? one : many} ${names.slice(0, MAX_NAMES).join(", ")}${more}`;
}
