package io.clusterboot.spring.autoconfigure.kubernetes;

import java.net.URI;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for the Kubernetes API.
 *
 * @param lease Whether a Kubernetes Lease, instead of a row in the database, votes for
 * the leader when 'clusterboot.quorum.mode' is 'witness'. Must be the same on all
 * members.
 * @param apiServer URL of the Kubernetes API server. Defaults to the address that
 * Kubernetes passes to the pod.
 * @param namespace Namespace in which this member looks for the pods of the other members
 * and for the Kubernetes Lease. Defaults to the namespace of this member's pod.
 * @param serviceAccountDirectory Directory with the files 'token', 'ca.crt' and
 * 'namespace' of the service account. Set it only if your pod mounts them elsewhere.
 */
@ConfigurationProperties("clusterboot.kubernetes")
public record KubernetesProperties(@DefaultValue("false") boolean lease, @Nullable URI apiServer,
		@Nullable String namespace,
		@DefaultValue("/var/run/secrets/kubernetes.io/serviceaccount") String serviceAccountDirectory) {
}
