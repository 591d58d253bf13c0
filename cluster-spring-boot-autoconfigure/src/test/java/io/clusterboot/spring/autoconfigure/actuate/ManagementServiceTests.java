package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

import io.clusterboot.MemberStatus;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointWebExtension.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ManagementService}. {@code clusterctl} relies on the paths, the names
 * of the operations and the status codes.
 */
class ManagementServiceTests {

	private final FakeCluster cluster = new FakeCluster().show(
			FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP), FakeCluster.member(7947, MemberStatus.UP)));

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                      | 200 | members
			history                 | 200 | entries
			traffic                 | 200 | peers
			topics                  | 200 | topics
			entities                | 404 |
			jobs                    | 200 | jobs
			jobs/report             | 404 |
			127.0.0.1:7947          | 200 | upNumber
			127.0.0.1:7947/why      | 200 | answer
			127.0.0.1:7950/why      | 200 | answer
			history/why             | 400 | message
			/why                    | 400 | message
			127.0.0.1:7950          | 404 |
			nonsense                | 404 |
			nonsense/how            | 404 |
			history/                | 404 |
			127.0.0.1:7947/why/not  | 404 |
			""")
	void answersAQuery(String path, int status, String field) {
		JsonNode response = call(false, "{ \"path\": \"" + path + "\" }");
		assertThat(response.path("status").asInt()).isEqualTo(status);
		assertThat((field != null) ? response.path("body").has(field) : !response.has("body")).as("%s", response)
			.isTrue();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			127.0.0.1:7947 | leave     | leave 127.0.0.1:7947
			127.0.0.1:7947 | down      | down 127.0.0.1:7947
			''             | take-over | take over
			""")
	void executesACommand(String path, String operation, String executed) {
		assertThat(call(true, command(path, operation))).hasToString("{\"status\":204}");
		assertThat(this.cluster.commands()).containsExactly(executed);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					127.0.0.1:7947   | drain     | 400 | Cannot drain 127.0.0.1:7947: This member has no messaging. Use 'leave'
					127.0.0.1:7950   | down      | 404 | No member of the cluster is at 127.0.0.1:7950
					127.0.0.1:7947   | take-over | 400 | Unknown operation 'take-over': The operation must be 'drain', 'leave', 'down', 'activate' or 'standby'
					127.0.0.1:7947   | DOWN      | 400 | Unknown operation 'DOWN': The operation must be 'drain', 'leave', 'down', 'activate' or 'standby'
					history          | explode   | 400 | Invalid address 'history': The address must have the form host:port
					127.0.0.1:7947/x | down      | 400 | Invalid address '127.0.0.1:7947/x': The address must have the form host:port
					""               | move      | 400 | Cannot move the singleton 'report': 'singleton' must be its name, and 'to' the address of a member in the form host:port
					""               | run       | 409 | This member has no messaging, so it knows no jobs. Send the command to another one
					""               | down      | 400 | Unknown operation 'down': The operation must be 'take-over', 'move', 'run', 'pause' or 'resume'; 'leave' and 'down' require the address of a member in the path
					""")
	void rejectsACommand(String path, String operation, int status, String message) {
		JsonNode response = call(true, command(path, operation));
		assertThat(response.path("status").asInt()).isEqualTo(status);
		assertThat(response.path("body").path("message").asString()).isEqualTo(message);
		assertThat(this.cluster.commands()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "TIMEOUT, true", "CONNECTION_LOST, true", "NOT_CONNECTED, false" })
	void saysWhetherACommandWithoutAnAnswerMayStillTakeEffect(Reason reason, boolean may) {
		WebEndpointResponse<Problem> response = failWith(new UndeliveredException(reason, "No answer"));
		assertThat(response.getStatus()).isEqualTo(409);
		assertThat(response.getBody().message().contains("may still take effect")).isEqualTo(may);
	}

	@Test
	void saysThatACommandThatThisMemberHasNotAcceptedInTimeMayStillTakeEffect() {
		WebEndpointResponse<Problem> response = failWith(new CompletionException("Too late", new TimeoutException()));
		assertThat(response.getStatus()).isEqualTo(500);
		assertThat(response.getBody().message()).startsWith("Too late. The command may still take effect");
	}

	private static WebEndpointResponse<Problem> failWith(RuntimeException failure) {
		ClusterEndpoint endpoint = mock();
		given(endpoint.change("127.0.0.1:7947", "drain")).willThrow(failure);
		return new EndpointRouter(endpoint).write("127.0.0.1:7947", "drain", null, null);
	}

	@Test
	void executesNoCommandUnlessCommandsAreAllowed() {
		assertThat(call(false, command("127.0.0.1:7947", "down"))).hasToString("{\"status\":405}");
		assertThat(this.cluster.commands()).isEmpty();
	}

	@Test
	void rejectsARequestThatIsNotJson() {
		assertThat(call(true, "{").path("status").asInt()).isEqualTo(400);
	}

	private static String command(String path, String operation) {
		return JsonMapper.shared()
			.writeValueAsString(Map.of("path", path, "command", Map.of("operation", operation, "singleton", "report")));
	}

	private JsonNode call(boolean commands, String request) {
		StaticListableBeanFactory beans = new StaticListableBeanFactory(
				Map.of("endpoint", new ClusterEndpoint(this.cluster, null, null, List.of())));
		ManagementService service = new ManagementService(beans.getBeanProvider(ClusterEndpoint.class), commands,
				false);
		return JsonMapper.shared().readTree(service.handle(request.getBytes(StandardCharsets.UTF_8)).join());
	}

}
