package io.clusterboot.internal.spring.membership.address;

import java.util.List;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** The table of cases for {@link OneMachineCheck}. */
class OneMachineCheckTests {

	@ParameterizedTest(name = "{arguments}")
	@CsvSource(delimiter = '|', textBlock = """
			# variables   | seed nodes               | mode    | contact points | refusal
			              | localhost localhost:7947 | SEEDS   | false          |
			              | localhost localhost:7947 | WITNESS | true           |
			              |                          | SEEDS   | false          |
			              | localhost localhost:7947 | SEEDS   | true           | contact-points.enabled=false
			              | localhost                | SEEDS   | true           | contact-points.enabled=false
			              | a b c                    | SEEDS   | true           |
			DYNO          | localhost localhost:7947 | SEEDS   | false          | each node on HEROKU
			K_SERVICE     | localhost localhost:7947 | SEEDS   | false          | spring.main.cloud-platform=none
			DYNO          | localhost localhost:7947 | WITNESS | true           | are all on loopback
			DYNO          | localhost                | SEEDS   | false          | are all on loopback
			DYNO          |                          | SEEDS   | false          | no seed nodes and no contact points
			DYNO          | localhost                | WITNESS | false          |
			DYNO          |                          | WITNESS | true           |
			DYNO          |                          | NONE    | false          |
			DYNO          | a b c                    | SEEDS   | false          |
			# a development container
			CODESPACES    | localhost localhost:7947 | SEEDS   | false          |
			DYNO none     | localhost localhost:7947 | SEEDS   | false          |
			K_SERVICE none| localhost localhost:7947 | SEEDS   | false          |
			""")
	void refusesSettingsForOneMachineWhereThereMayBeSeveral(String variables, String seeds, QuorumMode mode,
			boolean contactPoints, String refusal) {
		MockEnvironment environment = new MockEnvironment();
		for (String name : (variables != null) ? variables.split(" ") : new String[0]) {
			environment.setProperty(name.equals("none") ? "spring.main.cloud-platform" : name, name);
		}
		ClusterSettings settings = ClusterSettings.builder()
			.seedNodes((seeds != null) ? FakeMachine.seeds(seeds) : List.of())
			.quorum(QuorumSettings.builder().mode(mode).build())
			.contactPoints(contactPoints ? List.of(List::of) : List.of())
			.build();
		ThrowingCallable check = () -> OneMachineCheck.check(settings, environment);
		if (refusal == null) {
			assertThatNoException().isThrownBy(check);
		}
		else {
			assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(check).withMessageContaining(refusal);
		}
	}

}
