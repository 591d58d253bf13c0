package io.clusterboot.internal;

import java.util.HashMap;
import java.util.Map;

import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ServerKind}.
 */
class ServerKindTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# member  | listens on | port  | caller    | calls
			shop-1    |            | 8080  | shop-2    | shop-1:8080
			10.0.0.1  | 10.0.1.1   | 8080  | 10.0.0.2  | 10.0.1.1:8080
			10.0.0.1  | 127.0.0.1  | 8080  | 10.0.0.1  | 127.0.0.1:8080
			10.0.0.1  | 127.0.0.1  | 8080  | 10.0.0.2  | 10.0.0.1:8080
			10.0.0.1  | ::1        | 8080  | 10.0.0.2  | 10.0.0.1:8080
			localhost | 127.0.0.2  | 8080  | 127.0.0.1 | 127.0.0.2:8080
			shop-1    |            | ''    | shop-2    | null
			shop-1    |            | 0     | shop-2    | null
			shop-1    |            | 65536 | shop-2    | null
			shop-1    |            | http  | shop-2    | null
			shop-1    | no host    | 8080  | shop-2    | null
			""")
	void aCallerGetsAnAddressThatLeadsToTheMember(String host, String listening, String port, String caller,
			String expected) {
		Map<String, String> metadata = new HashMap<>(Map.of("http-port", port));
		if (listening != null) {
			metadata.put("clusterboot.http-host", listening);
		}
		Member member = Member.builder(new NodeId(new NodeAddress(host, 7946), 1)).metadata(metadata).build();
		assertThat(String.valueOf(ServerKind.HTTP.of(member, new NodeAddress(caller, 7947)))).isEqualTo(expected);
	}

}
