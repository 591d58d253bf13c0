package io.clusterboot.internal.stores.kubernetes;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.ContactPointProvider;
import io.clusterboot.NodeAddress;

/** Finds the running pods that match a label selector, whether or not they are ready. */
public record PodContactPoints(KubernetesApi api, String selector, int port) implements ContactPointProvider {

	@Override
	public List<NodeAddress> findContactPoints() {
		// with version 0, the API server answers from its cache
		Map<String, Object> list = this.api.send("GET",
				"/api/v1/namespaces/{namespace}/pods?resourceVersion=0&labelSelector="
						+ URLEncoder.encode(this.selector, StandardCharsets.UTF_8),
				null);
		List<NodeAddress> found = new ArrayList<>();
		if (list != null && list.get("items") instanceof List<?> pods) {
			for (Object pod : pods) {
				if ("Running".equals(KubernetesApi.field(pod, "status", "phase"))
						&& KubernetesApi.field(pod, "status", "podIP") instanceof String address) {
					found.add(new NodeAddress(address, this.port));
				}
			}
		}
		return found;
	}

	@Override
	public String toString() {
		return "pods with the labels " + this.selector;
	}

}
