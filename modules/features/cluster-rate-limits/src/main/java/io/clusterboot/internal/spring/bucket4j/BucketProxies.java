package io.clusterboot.internal.spring.bucket4j;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import io.clusterboot.internal.bucket4j.Buckets;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.AbstractProxyManager;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.proxy.RemoteBucketBuilder;
import io.github.bucket4j.distributed.remote.CommandResult;
import io.github.bucket4j.distributed.remote.MultiResult;
import io.github.bucket4j.distributed.remote.RemoteCommand;
import io.github.bucket4j.distributed.remote.Request;
import io.github.bucket4j.distributed.remote.commands.CreateInitialStateAndExecuteCommand;
import io.github.bucket4j.distributed.remote.commands.MultiCommand;
import io.github.bucket4j.distributed.remote.commands.TryConsumeCommand;
import io.github.bucket4j.distributed.serialization.Scope;

/**
 * The {@code ProxyManager} of Bucket4j, which sends commands to the owners of their
 * {@link Buckets}.
 */
public final class BucketProxies extends AbstractProxyManager<String> {

	private final Buckets buckets;

	private final Executor callbacks;

	private final ChangedLimits changedLimits;

	/** Creates a manager whose futures complete on an executor, if they have to wait. */
	public BucketProxies(Buckets buckets, Executor callbacks) {
		super(ClientSideConfig.getDefault());
		this.buckets = buckets;
		this.callbacks = callbacks;
		this.changedLimits = new ChangedLimits(buckets, super.asAsync());
		loadClasses();
	}

	@Override
	public RemoteBucketBuilder<String> builder() {
		return this.changedLimits.watch(RemoteBucketBuilder.class, super.builder());
	}

	@Override
	public AsyncProxyManager<String> asAsync() {
		return this.changedLimits.watch(AsyncProxyManager.class, super.asAsync());
	}

	/** An owner that loads them for its first command can seem silent. */
	private void loadClasses() {
		BucketConfiguration limit = BucketConfiguration.builder()
			.addLimit((builder) -> builder.capacity(1).refillGreedy(1, Duration.ofSeconds(1)))
			.build();
		Request<Boolean> request = new Request<>(
				new CreateInitialStateAndExecuteCommand<>(limit, TryConsumeCommand.create(1)),
				getBackwardCompatibilityVersion(), null, null);
		new Bucket4jRules(System::currentTimeMillis).run(encode(request), null, (unused) -> {
		});
	}

	@Override
	protected <T> CommandResult<T> execute(String key, Request<T> request) {
		return await(run(key, request));
	}

	@Override
	protected <T> CompletableFuture<CommandResult<T>> executeAsync(String key, Request<T> request) {
		return onCallbackThread(run(key, request));
	}

	/**
	 * Bucket4j batches the commands of all waiting callers, so a batch may need halves.
	 */
	@SuppressWarnings("unchecked")
	private <T> CompletableFuture<CommandResult<T>> run(String key, Request<T> request) {
		byte[] command = encode(request);
		if (command.length <= Buckets.MAX_COMMAND_BYTES || !(request.getCommand() instanceof MultiCommand batch)
				|| batch.getCommands().size() < 2) {
			return this.buckets.run(key, command).thenApply(BucketProxies::decode);
		}
		List<RemoteCommand<?>> all = batch.getCommands();
		return run(key, all.subList(0, all.size() / 2))
			.thenCompose((first) -> run(key, all.subList(all.size() / 2, all.size())).thenApply((second) -> {
				MultiResult both = new MultiResult(Stream.concat(first.stream(), second.stream()).toList());
				return (CommandResult<T>) CommandResult.success(both, MultiResult.SERIALIZATION_HANDLE);
			}));
	}

	private CompletableFuture<List<CommandResult<?>>> run(String key, List<RemoteCommand<?>> commands) {
		return run(key, new Request<>(new MultiCommand(commands), getBackwardCompatibilityVersion(), null, null))
			.thenApply((result) -> result.getData().getResults());
	}

	@Override
	public void removeProxy(String key) {
		await(this.buckets.remove(key));
	}

	@Override
	protected CompletableFuture<Void> removeAsync(String key) {
		return CompletableFuture.allOf(onCallbackThread(this.buckets.remove(key)));
	}

	@Override
	public boolean isAsyncModeSupported() {
		return true;
	}

	static byte[] encode(Request<?> request) {
		return Bucket4jFormat.write(Request.SERIALIZATION_HANDLE, request, Scope.REQUEST);
	}

	@SuppressWarnings("unchecked")
	private static <T> CommandResult<T> decode(byte[] result) {
		return (CommandResult<T>) Bucket4jFormat.read(CommandResult.SERIALIZATION_HANDLE, result);
	}

	private <T> CompletableFuture<T> onCallbackThread(CompletableFuture<T> result) {
		return result.isDone() ? result : result.handleAsync((value, failure) -> await(result), this.callbacks);
	}

	private static <T> T await(CompletableFuture<T> result) {
		try {
			return result.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

}
