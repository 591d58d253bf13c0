package io.clusterboot.benchmarks.membership;

import java.io.StringReader;
import java.util.List;
import java.util.Map;

import javax.xml.parsers.DocumentBuilderFactory;

import org.junit.jupiter.api.Test;
import org.xml.sax.InputSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Results} and their {@link Chart}. */
class ResultsTests {

	@Test
	void dividesTheMedianByThatOfTheBetterPeer() {
		Results results = new Results(List.of(join(Contender.clusterboot, 900), join(Contender.clusterboot, 100),
				join(Contender.clusterboot, 200), join(Contender.pekko, 4000), join(Contender.scalecube, 700),
				join(Contender.scalecube, 900)));
		assertThat(results.tables().strip().lines()).containsExactly("### 5 members", "",
				"| measure | Cluster Boot | Pekko | ScaleCube | ratio to the better peer |", "|---|---|---|---|---|",
				"| join, s | 0.20 (0.10 to 0.90) | 4.0 | 0.80 (0.70 to 0.90) | 0.25 |");
	}

	@Test
	void marksATimeThatWasGivenUpAndHasNoRatioToIt() {
		Results results = new Results(List.of(join(Contender.clusterboot, 100),
				new Sample(Contender.pekko, 5, Figure.joinMillis, 90_000, Map.of(Sample.TIMED_OUT, 1.0))));
		assertThat(results.tables()).contains("| join, s | 0.10 | over 90 |  |");
	}

	@Test
	void saysThatAnIdleClusterWasNotAtRest() {
		Results results = new Results(List
			.of(new Sample(Contender.pekko, 5, Figure.idleCpuMillis, 11_400, Map.of(Sample.FALSE_ALARMS, 2.0))));
		assertThat(results.tables()).contains("| 11,000 |", "Pekko reported running members as lost");
	}

	@Test
	void subtractsTheThreadsOfTheJvmWithinEachWindow() {
		Results results = new Results(List.of(idle(Figure.idleCpuMillis, 30), idle(Figure.idleJvmMillis, 20),
				idle(Figure.idleCpuMillis, 16), idle(Figure.idleJvmMillis, 2)));
		assertThat(results.tables()).contains("| idle: of that in its own threads | 12 (10 to 14) |");
	}

	@Test
	void drawsBarsInProportion() throws Exception {
		String svg = Chart.of(new Results(List.of(join(Contender.clusterboot, 400), join(Contender.pekko, 4000))));
		assertThat(DocumentBuilderFactory.newInstance()
			.newDocumentBuilder()
			.parse(new InputSource(new StringReader(svg)))
			.getDocumentElement()
			.getTagName()).isEqualTo("svg");
		assertThat(svg).containsSubsequence("join, s", "width=\"19\"", ">0.40<", "width=\"190\"", ">4.0<");
	}

	private static Sample idle(Figure figure, double millis) {
		return new Sample(Contender.clusterboot, 5, figure, millis, Map.of());
	}

	private static Sample join(Contender system, double millis) {
		return new Sample(system, 5, Figure.joinMillis, millis, Map.of());
	}

}
