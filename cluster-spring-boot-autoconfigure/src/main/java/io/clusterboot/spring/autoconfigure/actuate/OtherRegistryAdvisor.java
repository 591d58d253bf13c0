package io.clusterboot.spring.autoconfigure.actuate;

import io.clusterboot.internal.spring.discovery.ClusterServiceRegistry;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/**
 * Applies a status to the cluster also if the endpoint {@code serviceregistry} belongs to
 * another registry. Callers would otherwise find the instance in the cluster. The cluster
 * comes first, as the server of that registry may be away.
 */
record OtherRegistryAdvisor(ReadinessPublisher readiness) implements OperationInvokerAdvisor {

	@Override
	public OperationInvoker apply(EndpointId id, OperationType type, OperationParameters parameters,
			OperationInvoker invoker) {
		if (type != OperationType.WRITE || !id.equals(EndpointId.of("serviceregistry"))) {
			return invoker;
		}
		return (context) -> {
			ClusterServiceRegistry.meansInService(String.valueOf(context.getArguments().get("status")))
				.ifPresent(this.readiness::setInService);
			return invoker.invoke(context);
		};
	}

}
