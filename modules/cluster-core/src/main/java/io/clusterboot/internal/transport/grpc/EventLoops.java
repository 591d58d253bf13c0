package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocalThread;
import org.jspecify.annotations.Nullable;

/**
 * The event loops that all nodes of this JVM share. They run while there is at least one
 * node. The application does not use them, unlike those of grpc, so that its handlers
 * cannot delay probes.
 */
final class EventLoops {

	/** Looks up host names, which blocks, on separate threads. */
	static final Executor LOOKUPS = new ThreadPoolExecutor(0, Integer.MAX_VALUE, 1, TimeUnit.SECONDS,
			new SynchronousQueue<>(), new ThreadFactory("cluster-dns"));

	/**
	 * The operating system shares a processor equally among threads. Beside many busy
	 * ones, a loop with several connections would need more than its share.
	 */
	private static final int MIN_THREADS = 8;

	private static @Nullable EventLoopGroup group;

	private static int users;

	private EventLoops() {
	}

	/** Starts to use the event loops. */
	@SuppressWarnings("deprecation") // its successor is missing in Netty 4.1, which some
										// SDKs pin
	static synchronized EventLoopGroup acquire() {
		users++;
		if (group == null) {
			int threads = Math.max(MIN_THREADS, Runtime.getRuntime().availableProcessors());
			group = new NioEventLoopGroup(threads, new ThreadFactory("cluster-net"));
		}
		return group;
	}

	/** Ends one use; the last one ends the threads. */
	static synchronized void release() {
		users--;
		if (users == 0 && group != null) {
			group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
			group = null;
		}
	}

	/**
	 * Returns the event loop of the current thread. A stream is accepted on the event
	 * loop of its connection, as the server has a direct executor.
	 */
	static EventLoop current(EventLoopGroup loops) {
		for (EventExecutor loop : loops) {
			if (loop.inEventLoop()) {
				return (EventLoop) loop;
			}
		}
		throw new IllegalStateException(
				"A stream was accepted outside the event loops: do not change the executor of the server");
	}

	/** Returns an executor that runs a task at once on the event loop itself. */
	static Executor inlineExecutor(EventLoop loop) {
		return (task) -> {
			if (loop.inEventLoop()) {
				task.run();
			}
			else {
				loop.execute(task);
			}
		};
	}

	/**
	 * Returns whether the current thread is one of these threads, which must not block.
	 */
	static boolean isCurrent() {
		return Thread.currentThread() instanceof LoopThread;
	}

	/** Returns a factory of further threads of the network. */
	static DefaultThreadFactory threadFactory(String name) {
		return new ThreadFactory(name);
	}

	private static final class ThreadFactory extends DefaultThreadFactory {

		ThreadFactory(String name) {
			super(name, true);
		}

		@Override
		protected Thread newThread(Runnable task, String name) {
			return new LoopThread(task, name);
		}

	}

	private static final class LoopThread extends FastThreadLocalThread {

		LoopThread(Runnable task, String name) {
			super(task, name);
		}

	}

}
