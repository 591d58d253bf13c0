package io.clusterboot.spring.autoconfigure.actuate;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NotMemberException;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.jobs.JobCommandException;
import io.clusterboot.internal.spring.endpoint.FeatureQuery;
import io.clusterboot.internal.spring.endpoint.Lookup;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.core.io.support.SpringFactoriesLoader;

/**
 * Routes the requests of the web server and of the cluster port to the
 * {@link ClusterEndpoint}. It calls the public operations of the endpoint, which an
 * application may override.
 */
final class EndpointRouter {

	private static final int HTTP_CONFLICT = 409;

	private static final List<FeatureQuery> FEATURES = SpringFactoriesLoader.loadFactories(FeatureQuery.class,
			EndpointRouter.class.getClassLoader());

	private final ClusterEndpoint endpoint;

	EndpointRouter(ClusterEndpoint endpoint) {
		this.endpoint = endpoint;
	}

	/**
	 * Answers a {@link FeatureQuery} or a {@link Query}.
	 * @param path the segments of the path below that of the endpoint
	 * @return the answer; null if there is nothing at this path
	 */
	@Nullable OperationResponseBody read(String... path) {
		for (FeatureQuery feature : FEATURES) {
			if (path.length > 0 && feature.path().equals(path[0])) {
				return feature.answer(Stream.of(path).skip(1).map(PathSegment::toName).toList(),
						this.endpoint.survey());
			}
		}
		return Query.parse(path).map((query) -> query.answer(this.endpoint)).orElse(null);
	}

	/**
	 * Executes a {@link Command}.
	 * @param address the address of a member; null for a command without a path
	 * @return status 204, 200 with what a move waits for, or 400, 404, 409 or 500 with
	 * the reason
	 */
	WebEndpointResponse<Problem> write(@Nullable String address, String operation, @Nullable String singleton,
			@Nullable String to) {
		try {
			if (address != null) {
				this.endpoint.change(address, operation);
			}
			else if (Command.ForCluster.MOVE.operation().equals(operation)) {
				String wait = MoveProgress.move(this.endpoint, singleton, to);
				if (wait != null) {
					// the clusterctl of the release takes 202 for a failure
					return new WebEndpointResponse<>(new Problem(wait), WebEndpointResponse.STATUS_OK);
				}
			}
			else {
				this.endpoint.command(operation, singleton, to);
			}
			return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
		}
		catch (NoSuchMemberException ex) {
			return new WebEndpointResponse<>(new Problem(ex.getMessage()), WebEndpointResponse.STATUS_NOT_FOUND);
		}
		catch (NotMemberException | NotPrimaryException | UndeliveredException ex) {
			return new WebEndpointResponse<>(problemOf(ex), HTTP_CONFLICT);
		}
		catch (CompletionException ex) {
			if (!ClusterEndpoint.mayTakeEffect(ex)) {
				throw ex;
			}
			return new WebEndpointResponse<>(problemOf(ex), WebEndpointResponse.STATUS_INTERNAL_SERVER_ERROR);
		}
		catch (JobCommandException ex) {
			return new WebEndpointResponse<>(new Problem(ex.getMessage()), switch (ex.getReason()) {
				case UNKNOWN_JOB -> WebEndpointResponse.STATUS_NOT_FOUND;
				case REFUSED, UNCONFIRMED -> HTTP_CONFLICT;
			});
		}
		catch (InvalidEndpointRequestException ex) {
			return new WebEndpointResponse<>(new Problem(ex.getMessage() + ": " + ex.getReason()),
					WebEndpointResponse.STATUS_BAD_REQUEST);
		}
	}

	private static Problem problemOf(RuntimeException failure) {
		return new Problem(failure.getMessage() + (ClusterEndpoint.mayTakeEffect(failure)
				? ". The command may still take effect, so check the history before you repeat it" : ""));
	}

	/** Hints for the answers, whose types the operations do not declare. */
	static final class AnswerRuntimeHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			List<Class<?>> types = new ArrayList<>(List.of(HistoryDescriptor.class, ExplanationDescriptor.class,
					TrafficDescriptor.class, TopicDescriptor.Overview.class, JobDescriptor.Overview.class, Lookup.class,
					ReplicaReportDescriptor.class, ServiceDescriptor.Overview.class));
			FEATURES.forEach((feature) -> types.addAll(feature.answerTypes()));
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(),
					types.toArray(Class<?>[]::new));
		}

	}

}
