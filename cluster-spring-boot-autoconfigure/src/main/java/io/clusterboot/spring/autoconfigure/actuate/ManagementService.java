package io.clusterboot.spring.autoconfigure.actuate;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.clusterboot.internal.transport.grpc.Methods;
import io.clusterboot.spring.autoconfigure.ClusterServerCustomizer;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.util.function.SingletonSupplier;

/**
 * Offers the operations of the {@link ClusterEndpoint} on the cluster port, for nodes
 * without a web server. Requests and responses are JSON, with the paths and status codes
 * of the web endpoint.
 */
@RegisterReflectionForBinding({ ManagementService.Response.class, ClusterDescriptor.class, HistoryDescriptor.class,
		ExplanationDescriptor.class, TrafficDescriptor.class, Problem.class })
final class ManagementService implements ClusterServerCustomizer {

	private static final String SERVICE = "io.clusterboot.v1.Management";

	private static final int MAX_THREADS = 4;

	private final ObjectProvider<ClusterEndpoint> endpoint;

	private final Access access;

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

	ManagementService(ObjectProvider<ClusterEndpoint> endpoint, Access access) {
		this.endpoint = endpoint;
		this.access = access;
	}

	@Override
	public void customize(NettyServerBuilder server) {
		server.addService(ServerServiceDefinition.builder(SERVICE)
			.addMethod(Methods.unary(SERVICE, "Invoke"), (call, headers) -> accept(call))
			.build());
	}

	private ServerCall.Listener<byte[]> accept(ServerCall<byte[], byte[]> call) {
		call.request(1);
		return new ServerCall.Listener<>() {

			@Override
			public void onMessage(byte[] request) {
				try {
					ManagementService.this.executor.execute(() -> respond(call, request));
				}
				catch (RejectedExecutionException ex) {
					call.close(Status.UNAVAILABLE.withDescription("Too many requests"), new Metadata());
				}
			}

		};
	}

	private void respond(ServerCall<byte[], byte[]> call, byte[] request) {
		Response response;
		try {
			response = invoke(this.mapper.obtain().readTree(request));
		}
		catch (InvalidEndpointRequestException | JacksonException ex) {
			response = new Response(400, new Problem(ex.getMessage()));
		}
		catch (RuntimeException ex) {
			response = new Response(500, new Problem(ex.toString()));
		}
		call.sendHeaders(new Metadata());
		call.sendMessage(this.mapper.obtain().writeValueAsBytes(response));
		call.close(Status.OK, new Metadata());
	}

	private Response invoke(JsonNode request) {
		ClusterEndpoint endpoint = this.endpoint.getObject();
		ClusterEndpointWebExtension web = new ClusterEndpointWebExtension(endpoint);
		String path = request.path("path").asString("");
		JsonNode command = request.path("command");
		if (command.isMissingNode()) {
			String[] parts = path.split("/", 2);
			Object body = path.isEmpty() ? endpoint.cluster()
					: (parts.length == 1) ? web.detail(path) : web.explain(parts[0], parts[1]);
			return new Response((body != null) ? 200 : 404, body);
		}
		if (this.access != Access.UNRESTRICTED) {
			return new Response(405, null);
		}
		String operation = command.path("operation").asString("");
		WebEndpointResponse<Problem> result = path.isEmpty()
				? web.command(operation, command.path("singleton").asString(null), command.path("to").asString(null))
				: web.change(path, operation);
		return new Response(result.getStatus(), result.getBody());
	}

	record Response(int status, @Nullable Object body) {
	}

}
