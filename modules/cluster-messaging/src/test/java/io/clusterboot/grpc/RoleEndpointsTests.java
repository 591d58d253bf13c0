package io.clusterboot.grpc;

import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ServerKind;
import io.clusterboot.internal.serving.ServiceNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RoleEndpoints}.
 */
class RoleEndpointsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# the other one | reachable | role    | port | called
			UP              | true      | pricing | 9090 | other
			UP              | false     | pricing | 9090 | weak
			UP              | true      | billing | 9090 | weak
			UP              | true      | pricing | ''   | weak
			LEAVING         | true      | pricing | 9090 | weak
			JOINING         | true      | pricing | 9090 | weak
			""")
	void aWeaklyUpMemberIsCalledIfNoUpMemberCanBe(MemberStatus status, boolean reachable, String role, String port,
			String called) {
		Member weak = member("weak", "pricing", "9090").status(MemberStatus.WEAKLY_UP).build();
		Member other = member("other", role, port).status(status).reachable(reachable).build();
		ClusterState state = ClusterState.builder("test", weak.id()).members(List.of(other, weak)).build();
		assertThat(RoleEndpoints.of(new ServiceNames(ServerKind.GRPC).in(state), "pricing").servers())
			.map(RoleEndpoints.Server::address)
			.containsExactly(new NodeAddress(called, 9090));
	}

	@Test
	void aMemberOnStandbyIsNotCalled() {
		Member green = member("green", "pricing", "")
			.metadata(Map.of(ClusterNameResolverProvider.PORT, "9090", Member.STANDBY_KEY, "true"))
			.build();
		ClusterState state = ClusterState.builder("test", green.id()).members(List.of(green)).build();
		assertThat(RoleEndpoints.of(new ServiceNames(ServerKind.GRPC).in(state), "pricing").servers()).isEmpty();
	}

	@Test
	void aServerOnAnotherAddressIsCalledThereWithoutALookupOfItsMember() {
		Member member = member("pricing-1", "pricing", "")
			.metadata(Map.of(ClusterNameResolverProvider.PORT, "9090", "clusterboot.grpc-host", "10.0.1.5"))
			.build();
		ClusterState state = ClusterState.builder("test", member.id()).members(List.of(member)).build();
		assertThat(RoleEndpoints.of(new ServiceNames(ServerKind.GRPC).in(state), "pricing").servers()).singleElement()
			.satisfies((server) -> {
				assertThat(server.address()).hasToString("10.0.1.5:9090");
				assertThat(server.host().address().host()).isEqualTo("10.0.1.5");
			});
	}

	private static Member.Builder member(String host, String role, String port) {
		return Member.builder(new NodeId(new NodeAddress(host, 7946), 1))
			.roles(role)
			.metadata(Map.of(ClusterNameResolverProvider.PORT, port));
	}

}
