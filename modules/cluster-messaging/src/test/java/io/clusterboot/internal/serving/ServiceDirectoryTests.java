package io.clusterboot.internal.serving;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ServerKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ServiceDirectory} and {@link ServiceNames}.
 */
class ServiceDirectoryTests {

	private final ServiceNames names = new ServiceNames(ServerKind.HTTP);

	@Test
	void aMemberIsListedUnderItsRolesOrElseUnderItsApplication() {
		ServiceDirectory directory = directory(member("a", "orders"), member("b", "stock", "Shelf", "night_batch"),
				member("c", "stock", "shelf"), member("d", "Price List"));
		assertThat(directory.names()).containsExactly("night-batch", "orders", "Price-List", "Shelf");
	}

	@Test
	void anApplicationWithoutANameHasThatOfTheClusterUnlessItIsALighthouse() {
		ServiceDirectory directory = directory(member("a", null), member("b", null, "lighthouse"),
				member("c", "orders"));
		assertThat(directory.names()).containsExactly("lighthouse", "orders", "shop");
		assertThat(hosts(directory.named("shop"))).containsExactly("a");
	}

	@ParameterizedTest
	@ValueSource(strings = { "order_service", "order-service", "ORDER-SERVICE", "Order Service" })
	void aNameIsComparedAsAHostName(String name) {
		ServiceDirectory directory = directory(member("a", "order_service"),
				member("b", "ORDER SERVICE", "Order-Service"), member("c", "orderservice"));
		assertThat(hosts(directory.find(name))).containsExactly("a", "b");
	}

	@Test
	void theNameOfAnApplicationFindsMembersWithRoles() {
		assertThat(hosts(
				directory(member("a", "stock", "web"), member("b", "stock", "batch"), member("c", "orders", "web"))
					.find("stock")))
			.containsExactly("a", "b");
	}

	@Test
	void aRoleComesBeforeTheApplicationOfTheSameName() {
		Member other = member("b", "stock", "batch");
		Member withRole = member("a", "stock", "stock");
		assertThat(hosts(directory(withRole, other).find("stock"))).containsExactly("a");
		assertThat(hosts(directory(with(withRole, "clusterboot.ready", "false"), other).find("stock")))
			.containsExactly("b");
	}

	@Test
	void anApplicationGetsNoCallsForTheRoleOfAnotherOneEvenWhileThatIsAway() {
		Member pricing = member("b", "pricing");
		assertThat(hosts(directory(member("a", "calc", "Pricing"), pricing).find("pricing"))).containsExactly("a");
		assertThat(directory(pricing).find("pricing")).isEmpty();
		assertThat(hosts(directory(member("b", "pricing", "pricing")).find("pricing"))).containsExactly("b");
	}

	@Test
	void theRoleOfAMemberWithoutAServerTakesNoName() {
		Member worker = member("a", "worker", "pricing").toBuilder()
			.metadata(Map.of(MemberKind.APPLICATION_KEY, "worker"))
			.build();
		assertThat(hosts(directory(worker, member("b", "pricing")).find("pricing"))).containsExactly("b");
	}

	@Test
	void anApplicationKeepsAllInstancesWhileAnUpdateGivesItItsNameAsARole() {
		assertThat(hosts(directory(member("a", "stock", "stock"), member("b", "stock")).find("stock")))
			.containsExactly("a", "b");
	}

	@Test
	void aMemberThatDoesNotStateItsReadinessIsReady() {
		ServiceDirectory directory = directory(member("a", "stock"),
				with(member("b", "stock"), "clusterboot.ready", "true"),
				with(member("c", "stock"), "clusterboot.ready", "false"));
		assertThat(hosts(directory.find("stock"))).containsExactly("a", "b");
		assertThat(hosts(directory.all())).containsExactly("a", "b");
	}

	@Test
	void saysWhatKeepsEachMemberFromGettingCalls() {
		ServiceDirectory directory = directory(member("a", "stock").toBuilder().reachable(false).build(),
				member("b", "stock").toBuilder().status(MemberStatus.JOINING).build(),
				with(member("c", "stock"), Member.STANDBY_KEY, "true"),
				with(member("d", "stock"), "clusterboot.ready", "false"), with(member("e", "stock"), "http-port", ""));
		assertThat(directory.find("stock")).isEmpty();
		assertThat(directory.names()).isEmpty();
		assertThat(directory.whyNone("stock", directory.named("stock"))).contains("a:7946 is unreachable",
				"b:7946 is JOINING", "c:7946 is on standby", "d:7946 is not ready", "e:7946 has no http-port");
		assertThat(directory.whyNone("other", List.of())).contains("with the role 'other', or of that application");
	}

	private ServiceDirectory directory(Member... members) {
		return this.names.in(ClusterState.builder("shop", members[0].id()).members(List.of(members)).build());
	}

	private static Member member(String host, String application, String... roles) {
		Member member = Member.builder(new NodeId(new NodeAddress(host, 7946), 1))
			.roles(roles)
			.metadata(Map.of("http-port", "8080"))
			.build();
		return (application != null) ? with(member, MemberKind.APPLICATION_KEY, application) : member;
	}

	private static Member with(Member member, String key, String value) {
		Map<String, String> metadata = new HashMap<>(member.metadata());
		metadata.put(key, value);
		return member.toBuilder().metadata(metadata).build();
	}

	private static List<String> hosts(List<Member> members) {
		return members.stream().map((member) -> member.address().host()).toList();
	}

}
