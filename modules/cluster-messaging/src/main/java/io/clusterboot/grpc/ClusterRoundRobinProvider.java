package io.clusterboot.grpc;

import java.util.Objects;

import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Status;
import io.grpc.util.ForwardingLoadBalancerHelper;
import org.jspecify.annotations.Nullable;

/**
 * Distributes the calls of a channel to {@code cluster:///role} over the members in turn,
 * with a connection to each of them. If the resolver has no address left, the
 * {@code round_robin} policy of gRPC continues with the previous addresses, but this
 * policy fails the calls instead. A member that has left or is unreachable therefore
 * receives no calls, even if it was the last one. gRPC finds this provider automatically.
 */
public final class ClusterRoundRobinProvider extends LoadBalancerProvider {

	/** The name for the {@code loadBalancingConfig} of a service config. */
	public static final String POLICY = "cluster_round_robin";

	private static final String ROUND_ROBIN = "round_robin";

	private static final int PRIORITY = 5;

	/** Creates a provider. Called by gRPC. */
	public ClusterRoundRobinProvider() {
	}

	@Override
	public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
		LoadBalancerProvider roundRobin = LoadBalancerRegistry.getDefaultRegistry().getProvider(ROUND_ROBIN);
		return new Balancer(helper, Objects.requireNonNull(roundRobin, "gRPC provides this policy"));
	}

	@Override
	public String getPolicyName() {
		return POLICY;
	}

	@Override
	public boolean isAvailable() {
		return true;
	}

	@Override
	public int getPriority() {
		return PRIORITY;
	}

	/**
	 * Delegates to a {@code round_robin} balancer while there are addresses, and fails
	 * calls while there are none. Used only in the channel's synchronization context.
	 */
	private static final class Balancer extends LoadBalancer {

		private final Helper helper;

		private final Factory policy;

		private @Nullable Period period;

		private Balancer(Helper helper, Factory policy) {
			this.helper = helper;
			this.policy = policy;
		}

		@Override
		public Status acceptResolvedAddresses(ResolvedAddresses addresses) {
			if (this.period == null) {
				this.period = new Period(this.helper, this.policy);
			}
			return this.period.balancer.acceptResolvedAddresses(addresses);
		}

		@Override
		public void handleNameResolutionError(Status error) {
			shutdown();
			this.helper.updateBalancingState(ConnectivityState.TRANSIENT_FAILURE,
					new FixedResultPicker(PickResult.withError(error)));
		}

		@Override
		public void requestConnection() {
			if (this.period != null) {
				this.period.balancer.requestConnection();
			}
		}

		/** Calls in progress continue: a connection closes after its last call. */
		@Override
		public void shutdown() {
			if (this.period != null) {
				this.period.over = true;
				this.period.balancer.shutdown();
				this.period = null;
			}
		}

	}

	/** A period with addresses. Later updates of its balancer are ignored. */
	private static final class Period extends ForwardingLoadBalancerHelper {

		private final LoadBalancer.Helper helper;

		private final LoadBalancer balancer;

		private boolean over;

		private Period(LoadBalancer.Helper helper, LoadBalancer.Factory policy) {
			this.helper = helper;
			this.balancer = policy.newLoadBalancer(this);
		}

		@Override
		protected LoadBalancer.Helper delegate() {
			return this.helper;
		}

		@Override
		public void updateBalancingState(ConnectivityState state, LoadBalancer.SubchannelPicker picker) {
			if (!this.over) {
				super.updateBalancingState(state, picker);
			}
		}

	}

}
