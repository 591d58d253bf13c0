package io.clusterboot.spring.autoconfigure.actuate;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.util.function.SingletonSupplier;

/**
 * Offers the operations of the {@link ClusterEndpoint} on the cluster port, for nodes
 * without a web server. Requests and responses are JSON, with the paths and status codes
 * of the web endpoint.
 */
@RegisterReflectionForBinding({ ManagementService.Response.class, ClusterDescriptor.class, Problem.class })
@ImportRuntimeHints(EndpointRouter.AnswerRuntimeHints.class)
final class ManagementService {

	private static final int MAX_THREADS = 4;

	private final ObjectProvider<ClusterEndpoint> endpoint;

	private final boolean commands;

	private final boolean showValues;

	private final SingletonSupplier<JsonMapper> mapper = SingletonSupplier.of(() -> JsonMapper.builder()
		.changeDefaultPropertyInclusion((inclusion) -> inclusion.withValueInclusion(Include.NON_NULL))
		.build());

	/** Operations block, which an event-loop thread must not. */
	private final Executor executor = new ThreadPoolExecutor(0, MAX_THREADS, 10, TimeUnit.SECONDS,
			new SynchronousQueue<>(), (task) -> {
				Thread thread = new Thread(task, "cluster-management");
				thread.setDaemon(true);
				return thread;
			});

	ManagementService(ObjectProvider<ClusterEndpoint> endpoint, boolean commands, boolean showValues) {
		this.endpoint = endpoint;
		this.commands = commands;
		this.showValues = showValues;
	}

	CompletableFuture<byte[]> handle(byte[] request) {
		try {
			return CompletableFuture.supplyAsync(() -> respond(request), this.executor);
		}
		catch (RejectedExecutionException ex) {
			return CompletableFuture.failedFuture(new IllegalStateException("too many requests", ex));
		}
	}

	private byte[] respond(byte[] request) {
		Response response;
		try {
			response = invoke(this.mapper.obtain().readTree(request));
		}
		catch (InvalidEndpointRequestException | JacksonException ex) {
			response = new Response(400, new Problem(ex.getMessage()));
		}
		catch (RuntimeException ex) {
			response = new Response(500, new Problem(
					this.showValues ? ex.toString() : ex.getClass().getName() + ": " + HiddenValues.HIDDEN));
		}
		return this.mapper.obtain().writeValueAsBytes(this.showValues ? response : HiddenValues.in(response));
	}

	private Response invoke(JsonNode request) {
		EndpointRouter router = new EndpointRouter(this.endpoint.getObject());
		String path = request.path("path").asString("");
		JsonNode command = request.path("command");
		if (command.isMissingNode()) {
			Object body = path.isEmpty() ? router.read() : router.read(path.split("/", -1));
			return new Response((body != null) ? 200 : 404, body);
		}
		if (!this.commands) {
			return new Response(405, null);
		}
		WebEndpointResponse<Problem> result = router.write(path.isEmpty() ? null : path,
				command.path("operation").asString(""), command.path("singleton").asString(null),
				command.path("to").asString(null));
		return new Response(result.getStatus(), result.getBody());
	}

	record Response(int status, @Nullable Object body) {
	}

}
