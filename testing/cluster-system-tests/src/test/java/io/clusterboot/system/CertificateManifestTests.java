package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.fabric8.certmanager.api.model.v1.CertificateSpec;
import io.fabric8.certmanager.api.model.v1.IssuerSpec;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Compares the resources for cert-manager with its model. An API server without
 * cert-manager cannot validate them.
 */
class CertificateManifestTests {

	@Test
	void allFieldsExistAndHaveTheRightType() throws IOException {
		ObjectMapper mapper = new ObjectMapper().setAnnotationIntrospector(new JacksonAnnotationIntrospector() {

			/** The model would otherwise keep unknown fields. */
			@Override
			public Boolean hasAnySetter(Annotated member) {
				return false;
			}

		});
		List<Object> specs = new ArrayList<>();
		for (Object document : new Yaml()
			.loadAll(Files.readString(Path.of("../../deploy/kubernetes/base/deployment/resources.yaml")))) {
			if (document instanceof Map<?, ?> resource && resource.get("apiVersion").equals("cert-manager.io/v1")) {
				Class<?> type = resource.get("kind").equals("Issuer") ? IssuerSpec.class : CertificateSpec.class;
				specs.add(mapper.convertValue(resource.get("spec"), type));
			}
		}
		assertThat(specs).hasSize(4);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> mapper.convertValue(Map.of("dnsName", "shop"), CertificateSpec.class));
	}

}
