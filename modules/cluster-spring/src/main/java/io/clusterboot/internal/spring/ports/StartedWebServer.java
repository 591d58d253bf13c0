package io.clusterboot.internal.spring.ports;

import java.net.InetAddress;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.web.server.AbstractConfigurableWebServerFactory;
import org.springframework.boot.web.server.Ssl;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;

/**
 * Where a web server listens. Its factory knows that, whether properties or customizers
 * have configured it.
 *
 * @param port the port
 * @param address the address; null for all
 * @param secure whether the server uses TLS
 */
record StartedWebServer(int port, @Nullable InetAddress address, boolean secure) {

	static StartedWebServer of(WebServerInitializedEvent event) {
		int port = event.getWebServer().getPort();
		// Spring Boot demands that a context has exactly one factory
		return event.getApplicationContext()
			.getBeansOfType(AbstractConfigurableWebServerFactory.class, false, false)
			.values()
			.stream()
			.findFirst()
			.map((factory) -> new StartedWebServer(port, factory.getAddress(), Ssl.isEnabled(factory.getSsl())))
			.orElse(new StartedWebServer(port, null, false));
	}

}
