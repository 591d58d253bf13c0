package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.clusterboot.Cluster;
import io.clusterboot.InvalidAddressException;
import io.clusterboot.Member;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NotMemberException;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.internal.ownership.DefaultOwnership;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.spring.autoconfigure.actuate.ClusterDescriptor.MemberDescriptor;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * {@link Endpoint @Endpoint} to expose the state of the cluster as seen by this node.
 * With {@code management.endpoint.cluster.access=unrestricted}, it also has operations
 * that make a member leave, declare a member DOWN, make the group of this node the
 * primary one, or move a singleton.
 */
@Endpoint(id = "cluster", defaultAccess = Access.READ_ONLY)
public class ClusterEndpoint {

	private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(5);

	private static final Duration DRAIN_REQUEST_TIMEOUT = Duration.ofSeconds(3);

	private static final Duration OWNERS_TIMEOUT = Duration.ofSeconds(1);

	private final Cluster cluster;

	private final @Nullable Ownership ownership;

	private final @Nullable Messenger messenger;

	private final Sanitizer sanitizer;

	/**
	 * Create a new endpoint.
	 * @param cluster the cluster
	 * @param ownership the singletons and locks of the cluster; null if this node has
	 * none
	 * @param messenger the messaging of this node; null if it has none
	 * @param sanitizingFunctions functions that mask values in the metadata of members.
	 * Values that look like credentials are always masked
	 */
	public ClusterEndpoint(Cluster cluster, @Nullable Ownership ownership, @Nullable Messenger messenger,
			Iterable<SanitizingFunction> sanitizingFunctions) {
		this.cluster = cluster;
		this.ownership = ownership;
		this.messenger = messenger;
		List<SanitizingFunction> functions = new ArrayList<>();
		sanitizingFunctions.forEach(functions::add);
		functions.add(SanitizingFunction.sanitizeValue().ifLikelyCredential());
		this.sanitizer = new Sanitizer(functions);
	}

	/**
	 * Describe the cluster.
	 * @return the cluster as seen by this node
	 */
	@ReadOperation
	public ClusterDescriptor cluster() {
		return ClusterDescriptor.of(this.cluster.state(), owners(), this::sanitize);
	}

	private @Nullable List<OwnedKey> owners() {
		if (this.ownership == null) {
			return null;
		}
		try {
			return this.ownership.owners().get(OWNERS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
		catch (ExecutionException | TimeoutException ex) {
			// There is no leader, or it does not answer. The rest of the state explains
			// why.
			return null;
		}
	}

	/**
	 * Describe a member.
	 * @param address the address of the member, as host:port
	 * @return the member; null if there is none at the address
	 */
	@ReadOperation
	public @Nullable MemberDescriptor member(@Selector String address) {
		NodeAddress nodeAddress = parse(address);
		if (nodeAddress == null) {
			return null;
		}
		return this.cluster.state()
			.member(nodeAddress)
			.map((member) -> MemberDescriptor.of(member, this::sanitize))
			.orElse(null);
	}

	/**
	 * Drain a member, make it leave, or declare it DOWN. Returns when this node has
	 * accepted the command.
	 * @param address the address of the member, as host:port
	 * @param operation {@code drain}, {@code leave} or {@code down}
	 * @return the member after the command; null if it has already been removed
	 * @throws NoSuchMemberException if there is no member at the address
	 * @throws NotPrimaryException if the operation is {@code down} and this node is not
	 * in the primary group
	 */
	@WriteOperation
	public @Nullable MemberDescriptor change(@Selector String address, String operation) {
		NodeAddress nodeAddress = require(address);
		Runnable action = switch (Command.ForMember.parse(operation)) {
			case DRAIN -> () -> drain(nodeAddress);
			case LEAVE -> () -> await(this.cluster.leave(nodeAddress));
			case DOWN -> () -> await(this.cluster.down(nodeAddress));
		};
		action.run();
		return member(address);
	}

	/**
	 * Change the cluster:
	 * <ul>
	 * <li>{@code take-over} makes the group of this node the primary one by expiring the
	 * votes of all missing seed nodes. If these nodes are still running, there are two
	 * primary groups.</li>
	 * <li>{@code move} moves a singleton to another member.</li>
	 * </ul>
	 * Returns when the command was accepted.
	 * @param operation the operation
	 * @param singleton the name of the singleton to move
	 * @param to the address of the member that runs the singleton next, as host:port; by
	 * default any other member
	 * @return the cluster after the command
	 * @throws NotMemberException if this node is not a member of a cluster
	 * @throws NotPrimaryException if the operation is {@code move} and there is no leader
	 */
	@WriteOperation
	public ClusterDescriptor command(String operation, @Nullable String singleton, @Nullable String to) {
		Runnable action = switch (Command.ForCluster.parse(operation)) {
			case TAKE_OVER -> () -> await(this.cluster.takeOver());
			case MOVE -> () -> move(singleton, to);
		};
		action.run();
		return cluster();
	}

	HistoryDescriptor history() {
		return HistoryDescriptor.of(this.cluster.history());
	}

	ExplanationDescriptor why(String address) {
		return ExplanationDescriptor.of(require(address), this.cluster.state(), this.cluster.history());
	}

	TrafficDescriptor traffic() {
		return TrafficDescriptor.of((this.messenger != null) ? this.messenger.traffic() : List.of());
	}

	private static NodeAddress require(String address) {
		NodeAddress parsed = parse(address);
		if (parsed == null) {
			throw new InvalidEndpointRequestException("Invalid address '" + address + "'",
					"The address must have the form host:port");
		}
		return parsed;
	}

	private void drain(NodeAddress address) {
		Member member = this.cluster.state().member(address).orElseThrow(() -> new NoSuchMemberException(address));
		if (this.messenger == null) {
			throw new InvalidEndpointRequestException("Cannot drain " + address,
					"This node has no messaging. Use 'leave'");
		}
		await(this.messenger.ask(member.id(), DefaultOwnership.DRAIN_HANDLER, "", Map.of(), String.class,
				DRAIN_REQUEST_TIMEOUT));
	}

	private void move(@Nullable String singleton, @Nullable String to) {
		NodeAddress target = (to != null) ? parse(to) : null;
		if (singleton == null || this.ownership == null || (to != null && target == null)) {
			throw new InvalidEndpointRequestException("Cannot move the singleton '" + singleton + "'",
					"'singleton' must be its name, and 'to' the address of a member in the form host:port");
		}
		try {
			await(this.ownership.move(singleton, target));
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidEndpointRequestException("Cannot move the singleton", String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Throws the exception with which the node rejected the command, or
	 * {@link CompletionException} if it did not respond.
	 */
	private static void await(CompletableFuture<?> command) {
		try {
			command.get(COMMAND_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new CompletionException("Interrupted while waiting for the command", ex);
		}
		catch (TimeoutException ex) {
			throw new CompletionException(
					"The node did not accept the command within " + COMMAND_TIMEOUT.toSeconds() + " s", ex);
		}
		catch (ExecutionException ex) {
			if (ex.getCause() instanceof RuntimeException rejection) {
				throw rejection;
			}
			throw new CompletionException("The command failed", ex.getCause());
		}
	}

	private static @Nullable NodeAddress parse(String address) {
		try {
			return NodeAddress.parse(address);
		}
		catch (InvalidAddressException ex) {
			return null;
		}
	}

	private String sanitize(String key, String value) {
		return String.valueOf(this.sanitizer.sanitize(new SanitizableData(null, key, value), true));
	}

}
