package io.clusterboot.internal.spring.report;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import jakarta.servlet.ServletContext;
import jakarta.servlet.http.HttpSessionEvent;
import jakarta.servlet.http.HttpSessionListener;

import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.stereotype.Controller;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.server.session.InMemoryWebSessionStore;

/**
 * Finds HTTP sessions in memory. Each web server offers them, so it takes evidence that
 * the application uses them: a session that exists, or code that asks for one.
 */
public final class SessionCheck implements ReplicaCheck {

	private static final Set<String> PARAMETERS = Set.of("HttpSession", "WebSession", "RedirectAttributes");

	private final Map<Class<?>, Boolean> usesSession = new ConcurrentHashMap<>();

	@Override
	public List<LocalItem> find(Inspection application) {
		boolean reactive = application.has("org.springframework.web.server.WebHandler")
				&& !application.has("org.springframework.web.servlet.DispatcherServlet");
		String remedy = reactive
				? "Add the dependency `org.springframework.boot:spring-boot-starter-session-data-redis`, "
						+ "as Spring Session JDBC does not support WebFlux"
				: "Add the dependency `org.springframework.boot:spring-boot-starter-session-jdbc`, and set "
						+ "`spring.session.jdbc.initialize-schema=always`. Attributes must be Serializable. "
						+ "So that simultaneous requests of a session do not fail, declare the bean "
						+ "`new PostgreSqlJdbcIndexedSessionRepositoryCustomizer()` (org.springframework.session.jdbc), "
						+ "or that for MySql, Oracle, SqlServer or Db2, in the profile that uses this database";
		return findEvidence(application).stream()
			.map((evidence) -> new LocalItem("http-sessions",
					"HTTP sessions are in memory (" + evidence
							+ "), so a login or a flash message is lost when a request reaches another member.",
					remedy))
			.toList();
	}

	private Optional<String> findEvidence(Inspection application) {
		if (application.has("org.springframework.session.MapSessionRepository")
				|| application.has("org.springframework.session.ReactiveMapSessionRepository")) {
			return Optional.of("their repository is a map, so remove that bean");
		}
		if (application.has("org.springframework.session.SessionRepository")
				|| application.has("org.springframework.session.ReactiveSessionRepository")) {
			return Optional.empty();
		}
		if ((application.has(SessionCheck.class.getName() + "$ContainerSessions")
				&& ContainerSessions.exist(application))
				|| (application.has("org.springframework.web.server.session.DefaultWebSessionManager")
						&& WebFlux.hasSession(application))) {
			return Optional.of("the server has created one");
		}
		if (SecurityCheck.hasLoginWithSession(application)) {
			return Optional.of("Spring Security keeps logins there");
		}
		return application.once(this, () -> findUser(application));
	}

	private Optional<String> findUser(Inspection application) {
		return Stream.of(application.beans().getBeanDefinitionNames())
			.filter((name) -> "session".equals(application.beans().getBeanDefinition(name).getScope()))
			.findFirst()
			.or(() -> application.types()
				.filter((type) -> this.usesSession.computeIfAbsent(type, SessionCheck::usesSession))
				.map(Class::getName)
				.findFirst())
			.map((user) -> user + " uses them");
	}

	private static boolean usesSession(Class<?> type) {
		MergedAnnotations annotations = MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY);
		return !Inspection.isOfSpring(type) && annotations.isPresent(Controller.class)
				&& (annotations.isPresent("org.springframework.web.bind.annotation.SessionAttributes")
						|| Stream.of(ReflectionUtils.getAllDeclaredMethods(type))
							.map(Method::getParameterTypes)
							.flatMap(Stream::of)
							.anyMatch((parameter) -> PARAMETERS.contains(parameter.getSimpleName())));
	}

	/** Notes the first session of a servlet container. */
	public static final class ContainerSessions implements ServletContextInitializer {

		private volatile boolean created;

		static boolean exist(Inspection application) {
			return application.existing(ContainerSessions.class).values().stream().anyMatch((bean) -> bean.created);
		}

		@Override
		public void onStartup(ServletContext context) {
			context.addListener(new HttpSessionListener() {

				@Override
				public void sessionCreated(HttpSessionEvent event) {
					ContainerSessions.this.created = true;
				}

			});
		}

	}

	/** Separate, as spring-web is optional. */
	private static final class WebFlux {

		static boolean hasSession(Inspection application) {
			return application.existing(DefaultWebSessionManager.class)
				.values()
				.stream()
				.anyMatch((manager) -> manager.getSessionStore() instanceof InMemoryWebSessionStore store
						&& !store.getSessions().isEmpty());
		}

	}

}
