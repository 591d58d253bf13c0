package io.clusterboot.benchmarks.replicas;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests that only correct results give a figure. */
class LoadsTests {

	private final Scoreboard scoreboard;

	private final Loads loads;

	LoadsTests(@TempDir Path directory) throws IOException {
		this.scoreboard = new Scoreboard(directory.resolve("scoreboard"));
		this.loads = new Loads(this.scoreboard);
	}

	@Test
	void itemHasAbout100BytesOfJson() {
		assertThat(JsonMapper.shared().writeValueAsBytes(new Item(500, 5000, Replica.HOST))).hasSizeBetween(95, 105);
	}

	@Test
	void rejectsACallThatTheCallerServes() {
		this.loads.addCalls(Measure.call, (key) -> new Item(key, 0, Replica.CALLER));
		assertThatException().isThrownBy(() -> take(Measure.call)).withMessageContaining("but the answer is");
	}

	@Test
	void rejectsAnEntityThatLosesItsState() throws Exception {
		this.loads.addEntities((id) -> new Item(id, 1, Replica.HOST),
				(id) -> CompletableFuture.completedFuture(new Item(id, 1, Replica.HOST)));
		assertThat(take(Measure.entities).operations()).isOne();
		assertThatException().isThrownBy(() -> take(Measure.entities)).withMessageContaining("count=2");
	}

	@Test
	void rejectsALostMessage() {
		this.loads.addMessages((message) -> {
			if (message.count() != 7) {
				this.scoreboard.onItem(Scoreboard.MESSAGES, message);
			}
		});
		assertThatException().isThrownBy(() -> take(Measure.messages)).withMessageContaining("lost");
	}

	private Figure take(Measure measure) throws Exception {
		return this.loads.take(new Turn(measure, 0, Duration.ZERO));
	}

}
