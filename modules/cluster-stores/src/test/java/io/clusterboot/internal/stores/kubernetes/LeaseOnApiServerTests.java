package io.clusterboot.internal.stores.kubernetes;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.clusterboot.internal.stores.lease.ServerProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests for {@link KubernetesLeaseStore} with the API server of Kubernetes, and only the
 * verbs that the chart grants. They are skipped if it or etcd is not installed.
 */
@Tag("slow")
class LeaseOnApiServerTests extends KubernetesLeaseContract {

	private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/{namespace}/";

	private final List<ServerProcess> servers = new ArrayList<>();

	private Path directory;

	private KubernetesApi api;

	private KubernetesApi administrator;

	@BeforeAll
	void startServers(@TempDir Path directory) throws IOException, InterruptedException {
		this.directory = directory;
		Path program = ServerProcess.find("kube-apiserver");
		try (ServerProcess openssl = new ServerProcess(directory, ServerProcess.find("openssl"),
				"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=api -keyout api.key "
						+ "-out api.crt -addext subjectAltName=IP:127.0.0.1")) {
			openssl.awaitSuccess();
		}
		int port = ServerProcess.freePort();
		this.api = client("pod", port);
		this.administrator = client("administrator", port);
		Files.writeString(directory.resolve("tokens"),
				"%s,pod,1\n%s,administrator,2,system:masters\n".formatted(token("pod"), token("administrator")));
		String etcd = "http://127.0.0.1:" + ServerProcess.freePort();
		this.servers.add(new ServerProcess(directory, ServerProcess.find("etcd"),
				"--unsafe-no-fsync --listen-client-urls=%1$s --advertise-client-urls=%1$s --listen-peer-urls=http://127.0.0.1:%2$d"
					.formatted(etcd, ServerProcess.freePort())));
		ServerProcess server = new ServerProcess(directory, program,
				"--etcd-servers=" + etcd + " --secure-port=" + port + " --bind-address=127.0.0.1 "
						+ "--advertise-address=127.0.0.1 --endpoint-reconciler-type=none --tls-cert-file=api.crt "
						+ "--tls-private-key-file=api.key --token-auth-file=tokens --authorization-mode=RBAC "
						+ "--service-account-issuer=https://local --service-account-key-file=api.crt "
						+ "--service-account-signing-key-file=api.key --service-cluster-ip-range=10.215.0.0/24");
		this.servers.add(server);
		server.awaitAnswer(this::grantPermissions);
		server.awaitAnswer(() -> newStore().read(NAME));
	}

	private KubernetesApi client(String user, int port) throws IOException {
		Path account = Files.createDirectory(this.directory.resolve(user));
		Files.writeString(account.resolve("token"), UUID.randomUUID().toString());
		Files.writeString(account.resolve("namespace"), "default");
		Files.copy(this.directory.resolve("api.crt"), account.resolve("ca.crt"));
		return new KubernetesApi(URI.create("https://127.0.0.1:" + port), true, null, account.toString());
	}

	private String token(String user) throws IOException {
		return Files.readString(this.directory.resolve(user).resolve("token"));
	}

	private void grantPermissions() {
		Map<String, String> metadata = Map.of("name", "shop");
		this.administrator.send("POST", RBAC + "roles",
				Map.of("metadata", metadata, "rules", List.of(Map.of("apiGroups", List.of("coordination.k8s.io"),
						"resources", List.of("leases"), "verbs", List.of("create", "get", "patch")))),
				KubernetesApi.CONFLICT);
		this.administrator.send("POST", RBAC + "rolebindings", Map.of("metadata", metadata, "roleRef",
				Map.of("kind", "Role", "name", "shop"), "subjects", List.of(Map.of("kind", "User", "name", "pod"))),
				KubernetesApi.CONFLICT);
	}

	@AfterAll
	void stopServers() {
		this.servers.forEach(ServerProcess::close);
	}

	@Override
	KubernetesApi api() {
		return this.api;
	}

	@Override
	KubernetesApi administrator() {
		return this.administrator;
	}

	@Override
	Path account() {
		return this.directory.resolve("pod");
	}

}
