package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.autoconfigure.actuate.EntityHostDescriptor.Answered;
import io.clusterboot.spring.autoconfigure.actuate.EntityHostDescriptor.Overview;
import io.clusterboot.spring.autoconfigure.actuate.EntityHostDescriptor.Unanswered;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/** Asks all members that host entities for their figures, at the same time. */
final class EntitySurvey {

	private static final Duration TIMEOUT = Duration.ofSeconds(2);

	private EntitySurvey() {
	}

	/** Blocks until each host has answered, or the timeout has ended. */
	static Overview take(ClusterState state, @Nullable Messenger messenger) {
		List<CompletableFuture<List<EntityHostDescriptor>>> answers = state.members()
			.stream()
			.filter((member) -> member.metadata().containsKey(Hosts.METADATA_KEY))
			.map((host) -> ask(host, messenger))
			.toList();
		return new Overview(answers.stream()
			.flatMap((answer) -> answer.join().stream())
			.sorted(Comparator.comparing(EntityHostDescriptor::type))
			.toList());
	}

	private static CompletableFuture<List<EntityHostDescriptor>> ask(Member host, @Nullable Messenger messenger) {
		if (messenger == null) {
			return CompletableFuture.completedFuture(unanswered(host, "this node has no messaging. Ask another one"));
		}
		if (!host.reachable()) {
			return CompletableFuture.completedFuture(unanswered(host, "it is unreachable"));
		}
		return EntityRuntime.statisticsOf(host.id(), messenger, TIMEOUT)
			.thenApply((types) -> types.stream().map((type) -> Answered.of(host.address().toString(), type)).toList())
			.exceptionally((failure) -> unanswered(host,
					String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage())))
			// a messenger whose executor has stopped no longer reports its own timeout
			.completeOnTimeout(unanswered(host, "timed out after " + TIMEOUT.toSeconds() + " s"), TIMEOUT.toMillis(),
					TimeUnit.MILLISECONDS);
	}

	private static List<EntityHostDescriptor> unanswered(Member host, String reason) {
		return Stream.of(Objects.requireNonNull(host.metadata().get(Hosts.METADATA_KEY)).split(","))
			.<EntityHostDescriptor>map((type) -> new Unanswered(type, host.address().toString(), reason))
			.toList();
	}

}
