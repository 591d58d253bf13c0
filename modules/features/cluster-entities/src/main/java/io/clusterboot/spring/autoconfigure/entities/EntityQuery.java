package io.clusterboot.spring.autoconfigure.entities;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.spring.endpoint.FeatureQuery;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.internal.spring.endpoint.Survey;
import io.clusterboot.spring.autoconfigure.entities.EntityHostDescriptor.Answered;
import io.clusterboot.spring.autoconfigure.entities.EntityHostDescriptor.Overview;
import io.clusterboot.spring.autoconfigure.entities.EntityHostDescriptor.Unanswered;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * {@link FeatureQuery} for the entities and shards of each member, or for the place and
 * the state of one entity.
 */
final class EntityQuery implements FeatureQuery {

	@Override
	public String path() {
		return "entities";
	}

	@Override
	public @Nullable OperationResponseBody answer(List<String> names, Survey survey) {
		return switch (names.size()) {
			case 0 -> overview(survey);
			case 2 -> find(names.get(0), names.get(1), survey);
			default -> null;
		};
	}

	static Overview overview(Survey survey) {
		List<EntityHostDescriptor> hosts = survey.take((member) -> member.metadata().containsKey(Hosts.METADATA_KEY),
				(host, messenger) -> EntityRuntime.statisticsOf(host.id(), messenger, Survey.TIMEOUT)
					.thenApply((types) -> types.stream()
						.map((type) -> Answered.of(host.address().toString(), type, survey.mask()))
						.toList()),
				EntityQuery::unanswered);
		return new Overview(hosts.stream().sorted(Comparator.comparing(EntityHostDescriptor::type)).toList());
	}

	private static List<EntityHostDescriptor> unanswered(Member host, String reason) {
		return Stream.of(Objects.requireNonNull(host.metadata().get(Hosts.METADATA_KEY)).split(","))
			.<EntityHostDescriptor>map((type) -> new Unanswered(type, host.address().toString(), reason))
			.toList();
	}

	private static Lookup find(String type, String id, Survey survey) {
		EntityKey entity;
		try {
			entity = new EntityKey(type, id);
		}
		catch (IllegalArgumentException ex) {
			return Lookup.failed(String.valueOf(ex.getMessage()));
		}
		Set<NodeId> hosts = Hosts.of(survey.state(), type).all();
		if (hosts.isEmpty()) {
			return Lookup.failed("This member knows of no member that hosts entities of the type '" + type + "'");
		}
		List<Lookup.Row> rows = survey.ask(EntityKey.WHEREABOUTS, type + "," + id,
				(member) -> hosts.contains(member.id()));
		List<String> places = rows.stream()
			.filter((row) -> !row.state().equals(Lookup.UNKNOWN))
			.map((row) -> row.state() + " on " + row.member())
			.toList();
		boolean complete = places.size() == rows.size() && survey.state().isPrimary();
		String nowhere = complete ? "inactive, and no member holds its shard" : "on none of the members that answer";
		return new Lookup(complete, entity + " is " + (places.isEmpty() ? nowhere : String.join(" and ", places)),
				rows);
	}

	@Override
	public List<Class<?>> answerTypes() {
		return List.of(Overview.class, Answered.class, Unanswered.class);
	}

}
