package io.clusterboot.spring.autoconfigure.actuate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.internal.offers.Offer.Kind;
import io.clusterboot.internal.offers.OfferList;
import io.clusterboot.internal.spring.report.ReplicaWatch;
import io.clusterboot.spring.autoconfigure.actuate.ApplicationDescriptor.Replica;
import io.clusterboot.spring.autoconfigure.actuate.ServiceDescriptor.Handler;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link ServiceDescriptor} and {@link ApplicationDescriptor}. */
class ServiceDescriptorTests {

	private static final Map<String, String> WORKER = Map.of(ReplicaWatch.APPLICATION_KEY, "worker");

	private static final JsonMapper JSON = JsonMapper.builder()
		.changeDefaultPropertyInclusion((inclusion) -> inclusion.withValueInclusion(Include.NON_NULL))
		.build();

	private final List<Member> members = new ArrayList<>();

	private final Map<NodeId, OfferList> offers = new HashMap<>();

	private BinaryOperator<String> sanitizer = (key, value) -> value;

	@Test
	void answersAsTheManualShows() throws IOException {
		Offer[] work = { handler("orders"), new Offer(Kind.POOL, "resize", "2"), handler("resize#0"),
				handler("resize#1"), new Offer(Kind.JOB, "cleanup", "") };
		add(next().roles("lighthouse"));
		add(next().metadata(WORKER).appVersion("1.0").reachable(false), work);
		add(next().metadata(WORKER).appVersion("1.1"), work);
		assertThat(Files.readString(Path.of("../docs/reference/endpoint.md")))
			.containsIgnoringWhitespaces(JSON.writeValueAsString(describe()));
	}

	@Test
	void listsAMemberThatAnnouncesNothingUnderTheNameOfTheCluster() {
		this.members.add(next().build());
		assertThat(describe().applications()).containsExactly(
				new ApplicationDescriptor("shop", List.of(new Replica("10.0.0.1:7946", null, "up", false))));
		assertThat(describe().services()).isEmpty();
	}

	@Test
	void onlyTheStartedInstanceOfASingletonIsAvailable() {
		Offer singleton = new Offer(Kind.SINGLETON, "next", "numbers");
		add(next(), singleton, handler("next"));
		add(next(), singleton);
		add(next().reachable(false), singleton);
		assertThat(describe().services())
			.containsExactly(new ServiceDescriptor(List.of(new Handler("next", "singleton")), List.of("10.0.0.1:7946"),
					List.of("10.0.0.2:7946"), List.of("10.0.0.3:7946")));
	}

	@Test
	void weaklyUpMemberIsAvailableOnlyForHandlersWithoutAnActiveOne() {
		add(next(), handler("a"));
		add(next().status(MemberStatus.WEAKLY_UP), handler("a"), handler("b"));
		add(next().metadata(Map.of(Member.STANDBY_KEY, "true")), handler("b"));
		add(next().status(MemberStatus.LEAVING), handler("b"));
		assertThat(describe().services()).extracting(ServiceDescriptor::available)
			.containsExactly(List.of("10.0.0.1:7946"), List.of("10.0.0.2:7946"));
		assertThat(describe().applications().get(0).members()).extracting(Replica::state)
			.containsExactly("up", "weakly-up", "standby", "leaving");
	}

	@Test
	void memberWithoutTheRoleOfAnExchangeMethodDoesNotCountForIt() {
		Offer[] offers = { handler("a"), handler("b"), new Offer(Kind.ROLE, "b", "pricing"), handler("c"),
				new Offer(Kind.ROLE, "c", "billing") };
		add(next().roles("pricing"), offers);
		add(next().roles("web"), offers);
		assertThat(describe().services()).extracting(ServiceDescriptor::available)
			.containsExactly(List.of("10.0.0.1:7946", "10.0.0.2:7946"), List.of("10.0.0.1:7946"), List.of());
		assertThat(describe().services()).flatExtracting(ServiceDescriptor::unavailable).isEmpty();
	}

	@Test
	void keepsAListenerWhoseNameOnlyResemblesThatOfAWorker() {
		add(next(), handler("line#1"), new Offer(Kind.POOL, "a\n#2", "1"), handler("a\n#2#0"));
		assertThat(describe().services().get(0).handlers()).containsExactly(new Handler("a\n#2", "pool"),
				new Handler("line#1", "listener"));
	}

	@Test
	void masksTheNameOfAnApplicationLikeOtherMetadata() {
		add(next().metadata(WORKER));
		this.sanitizer = (key, value) -> "******";
		assertThat(describe().applications()).extracting(ApplicationDescriptor::name).containsExactly("******");
	}

	@Test
	void doesNotRepeatFiftyMembersForEachOfAThousandHandlers() {
		Offer[] many = IntStream.range(0, 1000)
			.mapToObj((number) -> handler("Orders.method" + number))
			.toArray(Offer[]::new);
		IntStream.range(0, 50).forEach((number) -> add(next(), many));
		assertThat(JSON.writeValueAsString(describe())).hasSizeBetween(40_000, 60_000);
	}

	private Member.Builder next() {
		return Member.builder(new NodeId(new NodeAddress("10.0.0." + (this.members.size() + 1), 7946), 1))
			.status(MemberStatus.UP);
	}

	private void add(Member.Builder builder, Offer... offered) {
		Member member = builder.build();
		this.members.add(member);
		this.offers.put(member.id(), new OfferList(List.of(offered)));
	}

	private ServiceDescriptor.Overview describe() {
		ClusterState state = ClusterState.builder("shop", this.members.get(0).id()).members(this.members).build();
		return ServiceDescriptor.Overview.of(state, this.offers::get, this.sanitizer);
	}

	private static Offer handler(String name) {
		return new Offer(Kind.HANDLER, name, "");
	}

}
