package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.net.Socket;

import io.clusterboot.LeaseStore;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.kubernetes.ClusterKubernetesAutoConfiguration;

import org.springframework.aot.AotDetector;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** The application of {@link RunTimeBeansTests}. Its build sees no property. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
		ContactPointAutoConfiguration.class, ClusterKubernetesAutoConfiguration.class })
public class PlatformAotApplication {

	public static void main(String[] arguments) throws IOException {
		try (Socket refusing = new Socket();
				ConfigurableApplicationContext context = new SpringApplicationBuilder(PlatformAotApplication.class)
					.web(WebApplicationType.NONE)
					.properties(
							AotDetector.useGeneratedArtifacts() ? RunTimeBeansTests.platform(refusing) : new String[0])
					.run()) {
			System.out.println(context.getBean(ClusterSettings.class).contactPoints().size() + " sources and a "
					+ context.getBean(LeaseStore.class).getClass().getSimpleName());
		}
	}

}
