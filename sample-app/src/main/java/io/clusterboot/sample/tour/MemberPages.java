package io.clusterboot.sample.tour;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.Member;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpHeaders;
import org.springframework.util.StringUtils;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.filter.CorsFilter;

/**
 * Lets the page of each member on loopback call this member. A page outlives the member
 * that served it, so the members remember each other's web ports, and pass them on in
 * their metadata to members that join later.
 */
@Profile("tour")
@Configuration(proxyBeanMethods = false)
class MemberPages {

	private static final String PAGE_PORTS = "page-ports";

	private final Set<String> ports = new ConcurrentSkipListSet<>();

	private final Cluster cluster;

	MemberPages(Cluster cluster) {
		this.cluster = cluster;
	}

	@EventListener
	void learnPorts(ClusterEvent event) {
		int known = this.ports.size();
		for (Member member : event.state().members()) {
			if (member.address().isLoopback()) {
				this.ports.addAll(StringUtils.commaDelimitedListToSet(member.metadata().get("http-port")));
				this.ports.addAll(StringUtils.commaDelimitedListToSet(member.metadata().get(PAGE_PORTS)));
			}
		}
		if (this.ports.size() > known) {
			this.cluster.putMetadata(Map.of(PAGE_PORTS, String.join(",", this.ports))).join();
		}
	}

	@Bean
	CorsFilter memberPagesFilter() {
		return new CorsFilter(this::permissions);
	}

	private @Nullable CorsConfiguration permissions(HttpServletRequest request) {
		String origin = request.getHeader(HttpHeaders.ORIGIN);
		if (this.ports.stream().noneMatch((port) -> ("http://localhost:" + port).equals(origin))) {
			return null;
		}
		CorsConfiguration cors = new CorsConfiguration();
		cors.addAllowedOrigin(origin);
		// The page sends no commands to the actuator.
		cors.setAllowedMethods(
				request.getRequestURI().startsWith("/actuator") ? List.of("GET") : List.of("GET", "POST", "DELETE"));
		return cors;
	}

}
