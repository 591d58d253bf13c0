package io.clusterboot.internal.spring.membership.address;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SeedNameWatch}.
 */
@ExtendWith(OutputCaptureExtension.class)
class SeedNameWatchTests {

	private final FakeMachine machine = new FakeMachine("172.18.0.3");

	private final CompletableFuture<Void> closed = new CompletableFuture<>();

	private final SeedNameWatch watch = new SeedNameWatch(
			new OwnAddress(NodeAddress.parse("app:7946"), FakeMachine.addresses("10.0.0.1")), this.machine);

	@Test
	@Tag("slow")
	void closesTheApplicationIfTheNameGetsASecondMachine(CapturedOutput output) {
		this.machine.resolve("app", "10.0.0.1 10.0.0.2");
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.refresh();
			this.watch.start(context, () -> this.closed.complete(null));
			assertThat(this.closed).succeedsWithin(Duration.ofSeconds(30));
		}
		assertThat(output).contains("Closing the application", "clusterboot.contact-points.dns-name=app");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0.0.1", "10.0.0.1 172.18.0.3", "" })
	void toleratesAnInterfaceThatIsDownASecondOneAndANameServerThatIsAway(String answer) {
		assertThat(check(answer, 0)).isNull();
		assertThat(check(answer, 3600)).isNull();
	}

	@Test
	void givesUpANameThatLeadsElsewhereForLongerThanACacheLasts() {
		assertThat(check("10.0.0.2", 0)).isNull();
		assertThat(check("10.0.0.1", 20)).isNull();
		assertThat(check("10.0.0.2", 30)).isNull();
		assertThat(check("10.0.0.2", 69)).isNull();
		assertThat(check("10.0.0.2", 70)).contains("app:7946 [10.0.0.2] leads to another machine");
	}

	private String check(String answer, long seconds) {
		this.machine.resolve("app", answer);
		return this.watch.check(TimeUnit.SECONDS.toNanos(seconds));
	}

}
