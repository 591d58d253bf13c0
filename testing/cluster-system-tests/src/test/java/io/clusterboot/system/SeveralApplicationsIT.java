package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.post.web.WebApplication;
import com.example.post.worker.WorkerApplication;
import io.clusterboot.system.ParcelLoad.Order;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the guide "Several applications in one cluster" as processes under load. The logs
 * of the workers show which messages have arrived.
 */
@Tag("long")
class SeveralApplicationsIT {

	private static final String PACKED = "Packed parcel ";

	private static final String LABELLED = "Labelled parcel ";

	/** The answer unless both the front end and the worker know the new field. */
	private static final String FLAT_RATE = "490";

	private static final String BY_WEIGHT = "590";

	/** A busy machine can cause other warnings. */
	private static final Pattern ALARM = Pattern.compile(" ERROR | WARN .*(packing|labels|Parcel)|" + Alarms.SPLIT);

	private final AtomicInteger lastId = new AtomicInteger();

	private final List<ClusterProcess> lighthouses = IntStream.range(0, 3)
		.mapToObj((index) -> ClusterProcess.lighthouse("post-lighthouse-" + index))
		.toList();

	private final ClusterProcess oldWeb;

	private final ClusterProcess newWeb;

	private final ClusterProcess first;

	private final ClusterProcess second;

	private final Fleet fleet;

	SeveralApplicationsIT() throws IOException {
		ReplicaJar jar = ReplicaJar.prepare();
		this.oldWeb = web(jar, "post-web-old");
		this.newWeb = web(jar, "post-web-new").withMainClass(com.example.post.updated.web.WebApplication.class)
			.with("--spring.application.version=1.1");
		this.first = worker(jar, "post-worker-first");
		this.second = worker(jar, "post-worker-second");
		this.fleet = new Fleet(
				Stream.concat(this.lighthouses.stream(), Stream.of(this.oldWeb, this.newWeb, this.first, this.second))
					.map((node) -> node.withSeeds(this.lighthouses))
					.toList());
		this.fleet.without(this.oldWeb, this.newWeb)
			.forEach((node) -> node.with("--spring.main.web-application-type=none"));
	}

	private static ClusterProcess web(ReplicaJar jar, String name) {
		return jar.create(name, WebApplication.class)
			.with("--spring.config.location=classpath:/com/example/post/web/",
					"--spring.web.error.include-message=always");
	}

	private static ClusterProcess worker(ReplicaJar jar, String name) {
		return jar.create(name, WorkerApplication.class)
			.with("--spring.config.location=classpath:/com/example/post/worker/");
	}

	@AfterEach
	void killAll() {
		this.fleet.close();
	}

	@Test
	void onlyACrashLosesMessages() throws IOException {
		announce("the cluster starts");
		this.fleet.without(this.newWeb, this.second).forEach(ClusterProcess::start);
		awaitCluster(this.oldWeb);
		try (ParcelLoad load = new ParcelLoad(this.oldWeb, this.lastId)) {
			awaitWork(this.first, PACKED);
			announce("a worker is added");
			awaitWork(this.second.start(), PACKED);
			restartLighthouse();
			assertServicesAreAsInTheGuide();
			update(this.first);
			announce("the front end is updated");
			awaitCluster(this.newWeb.start());
			assertNoneAffected(load.finish(), List.of(PACKED), FLAT_RATE);
		}
		try (ParcelLoad load = new ParcelLoad(this.newWeb, this.lastId)) {
			stop(this.oldWeb);
			// The second worker still lacks the new listener and the new field.
			load.awaitOrders();
			update(this.second);
			awaitWork(this.second, LABELLED);
			assertNoneAffected(load.finish(), List.of(PACKED, LABELLED), FLAT_RATE, BY_WEIGHT);
		}
		assertThat(this.fleet.nodes()).flatMap(ClusterProcess::logOfAllStarts)
			.filteredOn(ALARM.asPredicate())
			.isEmpty();
		killSecondWorker();
		assertThat(handled(PACKED)).doesNotHaveDuplicates();
		assertThat(handled(LABELLED)).doesNotHaveDuplicates();
	}

	/** Restarts the lighthouse that leads, if one does. */
	private void restartLighthouse() {
		String leader = Shop.call(this.oldWeb, "GET", "/actuator/cluster").path("leader").asString("");
		ClusterProcess lighthouse = this.lighthouses.stream()
			.filter((node) -> node.address().equals(leader))
			.findFirst()
			.orElse(this.lighthouses.get(0));
		announce(lighthouse + " restarts");
		stop(lighthouse);
		lighthouse.start();
		awaitCluster(this.oldWeb);
	}

	private void assertServicesAreAsInTheGuide() throws IOException {
		String guide = Files.readString(Path.of("../../docs/guides/several-applications.md"));
		int start = guide.indexOf('\n', guide.indexOf("$ clusterctl services"));
		String expected = guide.substring(start, guide.indexOf("```", start));
		Clusterctl.Result result = new Clusterctl(Build.PRESENT).run("--node " + this.oldWeb.url() + " services");
		String workers = Pattern.quote(this.first.address()) + "|" + Pattern.quote(this.second.address());
		assertThat(result.output().replaceAll(workers, "a worker").replaceAll("[\\d.]+:\\d+", "another"))
			.as("%s", result)
			.isEqualToIgnoringWhitespace(
					expected.replaceAll("localhost:795[12]", "a worker").replaceAll("localhost:\\d+", "another"));
	}

	private void update(ClusterProcess worker) {
		announce(worker + " is updated");
		stop(worker);
		worker.withMainClass(com.example.post.updated.worker.WorkerApplication.class)
			.with("--spring.application.version=1.1");
		awaitWork(worker.start(), PACKED);
	}

	private void assertNoneAffected(List<Order> orders, List<String> listeners, String... answers) {
		assertThat(orders).filteredOn((order) -> !order.sent()).as("failed sends").isEmpty();
		assertThat(orders.stream().map(Order::postage).distinct()).as("answers").containsOnly(answers);
		listeners.forEach((listener) -> awaitHandled(orders, listener));
		System.out.printf("measured: %d sends and %d asks, none affected%n", orders.size() * listeners.size(),
				orders.size());
	}

	private void killSecondWorker() {
		try (ParcelLoad load = new ParcelLoad(this.newWeb, this.lastId)) {
			load.awaitOrders();
			announce(this.second + " is killed");
			this.second.signal("KILL");
			assertThat(this.second.awaitExit(Patience.LIMIT)).isPresent();
			// Until the front end reads the end of the connection, every other ask goes
			// to the dead worker, and holds up its client.
			int lastGiven = this.lastId.get() + 3 * ParcelLoad.CLIENTS;
			awaitCluster(this.newWeb);
			load.awaitOrders();
			assertAffectedOnlyUpTo(lastGiven, load.finish());
		}
	}

	private void assertAffectedOnlyUpTo(int lastGiven, List<Order> orders) {
		assertThat(orders).filteredOn((order) -> !order.sent()).as("failed sends").isEmpty();
		List<Order> unanswered = orders.stream().filter((order) -> !order.postage().equals(BY_WEIGHT)).toList();
		assertThat(unanswered).hasSizeLessThanOrEqualTo(ParcelLoad.CLIENTS).allSatisfy((order) -> {
			assertThat(order.id()).isLessThanOrEqualTo(lastGiven);
			assertThat(order.postage()).contains(this.second.address());
		});
		int lost = 0;
		for (String listener : List.of(PACKED, LABELLED)) {
			// Messages keep their order, so none is lost before the last that it handled.
			int lastHandled = Collections.max(ids(this.second.log(), listener));
			awaitHandled(orders.stream()
				.filter((order) -> order.lastIdAtEnd() < lastHandled || order.id() > lastGiven)
				.toList(), listener);
			lost += missing(orders, listener).size();
		}
		System.out.printf("measured: the kill has affected %d sends and %d asks%n", lost, unanswered.size());
	}

	private void awaitHandled(List<Order> orders, String listener) {
		Fleet.until(() -> missing(orders, listener).isEmpty(), Patience.LIMIT,
				() -> listener + missing(orders, listener));
	}

	private List<Integer> missing(List<Order> orders, String listener) {
		Set<Integer> handled = new HashSet<>(handled(listener));
		return orders.stream().map(Order::id).filter((id) -> !handled.contains(id)).toList();
	}

	private List<Integer> handled(String listener) {
		return Stream.of(this.first, this.second)
			.flatMap((worker) -> ids(worker.logOfAllStarts(), listener).stream())
			.toList();
	}

	private static List<Integer> ids(List<String> log, String listener) {
		return log.stream()
			.filter((line) -> line.contains(listener) && !line.endsWith(listener))
			.map((line) -> Integer.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
			.toList();
	}

	/** Waits until a front end has exactly the running processes as members. */
	private void awaitCluster(ClusterProcess web) {
		int size = (int) this.fleet.nodes().stream().filter(ClusterProcess::isAlive).count();
		this.fleet.await(List.of(web), Deployment.TIMEOUT, "a cluster of " + size,
				(report) -> report.isComplete(size) && !report.leader().isEmpty());
	}

	private static void awaitWork(ClusterProcess worker, String listener) {
		Fleet.until(() -> ids(worker.log(), listener).size() >= 20, Patience.LIMIT, () -> worker + " logs " + listener);
	}

	private static void stop(ClusterProcess node) {
		node.signal("TERM");
		assertThat(node.awaitExit(Patience.LIMIT)).as("exit code of %s", node).contains(143);
	}

	private static void announce(String step) {
		System.out.printf("%s %s%n", Instant.now(), step);
	}

}
