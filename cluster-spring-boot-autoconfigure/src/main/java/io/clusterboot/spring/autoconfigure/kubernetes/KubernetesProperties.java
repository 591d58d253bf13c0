package io.clusterboot.spring.autoconfigure.kubernetes;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the Kubernetes API.
 *
 * @param lease Whether the witness is a Kubernetes Lease instead of a row in the
 * database. Must be the same on all nodes.
 * @param apiServer URL of the API server. Defaults to the address that Kubernetes passes
 * to the pod.
 * @param namespace Namespace of the pods and the Lease. Defaults to the namespace of the
 * pod.
 * @param serviceAccountDirectory Directory with the files 'token', 'ca.crt' and
 * 'namespace' of the service account.
 */
@ConfigurationProperties("clusterboot.kubernetes")
public record KubernetesProperties(@DefaultValue("false") boolean lease, @Nullable URI apiServer,
		@Nullable String namespace,
		@DefaultValue("/var/run/secrets/kubernetes.io/serviceaccount") String serviceAccountDirectory) {
}
