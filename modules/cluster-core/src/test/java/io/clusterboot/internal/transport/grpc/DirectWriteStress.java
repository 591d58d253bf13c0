package io.clusterboot.internal.transport.grpc;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.management.JMException;
import javax.management.ObjectName;
import javax.net.ssl.SSLEngine;

import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.grpc.Talk.End;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A program in which threads and event loops race for sockets. In each round, two
 * conversations share a new connection, and several threads send in each direction. The
 * rounds go on until the optimizing compiler has compiled both ways to the socket, and
 * then some more.
 */
final class DirectWriteStress {

	private static final int SENDERS = 3;

	private static final int MESSAGES_OF_A_SENDER = 1000;

	private static final int OPTIMIZED_ROUNDS = 3;

	/** The methods of senders and of event loops, with the level of their compiler. */
	private static final List<Pattern> OPTIMIZED = List.of(Pattern.compile("(?m)^\\d+ 4 .*SharedSocket\\.tryWrite\\("),
			Pattern.compile("(?m)^\\d+ 4 .*SharedSocket\\.flush\\("));

	private DirectWriteStress() {
	}

	public static void main(String[] args) throws Exception {
		TlsMaterial tls = TlsMaterial.of(new QuickKeys().accepting());
		// after a failure, threads still wait
		ExecutorService threads = Executors.newCachedThreadPool(EventLoops.threadFactory("stress"));
		long seed = (args.length > 0) ? Long.parseLong(args[0]) : 1;
		System.out.println("Java " + Runtime.version() + ", seed " + seed);
		Random random = new Random(seed);
		for (int round = 0, left = OPTIMIZED_ROUNDS; left > 0; round++) {
			boolean optimized = isOptimized();
			assertThat(optimized || round < 10).as("optimized after ten rounds").isTrue();
			boolean narrow = round % 2 == 1;
			System.out.printf("optimized: %s, direct writes in plain text: %d, with TLS: %d%n", optimized,
					round(null, narrow, random, threads), round(tls, narrow, random, threads));
			left -= optimized ? 1 : 0;
		}
	}

	private static boolean isOptimized() throws JMException {
		String compiled = (String) ManagementFactory.getPlatformMBeanServer()
			.invoke(new ObjectName("com.sun.management:type=DiagnosticCommand"), "compilerCodelist", null, null);
		return OPTIMIZED.stream().allMatch((method) -> method.matcher(compiled).find());
	}

	/**
	 * Returns the number of direct writes.
	 * @param narrow whether windows and sockets are often full
	 */
	private static int round(@Nullable TlsMaterial tls, boolean narrow, Random random, ExecutorService threads)
			throws Exception {
		int window = narrow ? 65_535 : ChannelFactory.FLOW_CONTROL_WINDOW;
		int buffer = narrow ? 4096 : 1024 * 1024;
		try (Talk first = new Talk(tls,
				(server) -> server.flowControlWindow(window).withChildOption(ChannelOption.SO_SNDBUF, buffer),
				(channel) -> channel.flowControlWindow(window).withOption(ChannelOption.SO_SNDBUF, buffer))
			.open(window)) {
			Talk second = new Talk(first).open(window);
			assertThat(second.dialling.socket()).isSameAs(first.dialling.socket());
			SslHandler handler = first.dialling.socket().pipeline().get(SslHandler.class);
			List<Callable<Boolean>> tasks = new ArrayList<>();
			for (Talk talk : List.of(first, second)) {
				tasks.addAll(new Direction(talk.dialling, talk.accepting, (handler != null) ? handler.engine() : null,
						random.nextLong())
					.tasks());
				tasks.addAll(new Direction(talk.accepting, talk.dialling, null, random.nextLong()).tasks());
			}
			CompletionService<Boolean> running = new ExecutorCompletionService<>(threads);
			for (int left = tasks.stream().map(running::submit).toList().size(); left > 0; left--) {
				running.take().get();
			}
			int direct = 0;
			for (End end : List.of(first.dialling, first.accepting, second.dialling, second.accepting)) {
				assertThat(end.closed).isNotDone();
				assertThat(end.received).isEmpty();
				assertThat(end.direct).hasPositiveValue().hasValue(end.announced.get());
				direct += end.direct.get();
			}
			return direct;
		}
	}

	/** The senders on one side of a conversation, and the receiver on the other. */
	private static final class Direction {

		private final End from;

		private final End to;

		private final @Nullable SSLEngine engine;

		private final long seed;

		/** Few messages are on their way, so that the socket is often idle. */
		private final List<Semaphore> permits = Stream.generate(() -> new Semaphore(2)).limit(SENDERS).toList();

		/** The keys of the engine change now and then. */
		Direction(End from, End to, @Nullable SSLEngine engine, long seed) {
			this.from = from;
			this.to = to;
			this.engine = engine;
			this.seed = seed;
		}

		List<Callable<Boolean>> tasks() {
			List<Callable<Boolean>> tasks = new ArrayList<>();
			tasks.add(this::receive);
			for (int i = 0; i < SENDERS; i++) {
				int sender = i;
				tasks.add(() -> send(sender));
			}
			return tasks;
		}

		private boolean send(int sender) throws Exception {
			for (int count = 1; count <= MESSAGES_OF_A_SENDER; count++) {
				this.permits.get(sender).acquire();
				if (this.engine != null && sender == 0 && count % 100 == 0) {
					this.engine.beginHandshake();
				}
				this.from.send(message(sender, count));
			}
			return true;
		}

		private boolean receive() throws InterruptedException {
			int[] counts = new int[SENDERS];
			for (int left = SENDERS * MESSAGES_OF_A_SENDER; left > 0; left--) {
				Envelope received = this.to.next();
				int sender = (int) (received.correlation() % SENDERS);
				Envelope expected = message(sender, ++counts[sender]);
				assertThat(received.correlation()).isEqualTo(expected.correlation());
				assertThat(received.payload()).isEqualTo(expected.payload());
				this.permits.get(sender).release();
			}
			return true;
		}

		/** Most messages are small, and a few exceed the narrow windows. */
		private Envelope message(int sender, int count) {
			int number = count * SENDERS + sender;
			SplittableRandom random = new SplittableRandom(this.seed + number);
			int kind = random.nextInt(500);
			return Talk.message(number, random.nextInt((kind == 0) ? 100_000 : (kind < 50) ? 9000 : 200));
		}

	}

}
