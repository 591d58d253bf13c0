package io.clusterboot.spring.autoconfigure.actuate;

import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;

/**
 * Spring Cloud's endpoint {@code serviceregistry}, which answers an unknown status with
 * 400 and the reason.
 */
final class ClusterServiceRegistryEndpoint extends ServiceRegistryEndpoint {

	ClusterServiceRegistryEndpoint(ServiceRegistry<?> registry, Registration registration) {
		super(registry);
		setRegistration(registration);
	}

	@Override
	@WriteOperation
	public WebEndpointResponse<?> setStatus(String status) {
		try {
			return super.setStatus(status);
		}
		catch (IllegalArgumentException ex) {
			return new WebEndpointResponse<>(ex.getMessage(), WebEndpointResponse.STATUS_BAD_REQUEST);
		}
	}

}
