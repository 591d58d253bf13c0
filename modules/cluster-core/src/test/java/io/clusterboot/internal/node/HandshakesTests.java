package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Handshakes}.
 */
class HandshakesTests {

	@ParameterizedTest
	@CsvSource({ "0, DEBUG", "1, WARN" })
	void warnsOfAnotherNodeWithItsAddressButNotOfItsOwnDial(long laterBy, Output.Severity severity) {
		List<Output> outputs = new ArrayList<>();
		Membership membership = SomeMembership.of(outputs::add);
		NodeId peer = new NodeId(membership.self.address(), membership.self.incarnation() + laterBy);
		Frame.Hello hello = new Frame.Hello(Greeting.of(membership.settings.name(), peer), SomeMembership.CLUSTER,
				Some.node(2));
		assertThat(new Handshakes(membership, new Links(membership, 1)).onHello(-1, hello, 0)).isNull();
		assertThat(outputs).last()
			.isInstanceOfSatisfying(Output.Notice.class, (notice) -> assertThat(notice.severity()).isEqualTo(severity));
	}

}
