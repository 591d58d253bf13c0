package com.example.contract.entities;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.Cluster;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.integration.Slf4jThreadLocalAccessor;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.aop.Advisor;
import org.springframework.aop.interceptor.SimpleTraceInterceptor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.annotation.Secured;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;

import static com.example.contract.entities.EntityApplications.local;
import static com.example.contract.entities.EntityApplications.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Tests for {@code clusterboot.entities.context}. */
@ExtendWith(OutputCaptureExtension.class)
class EntityContextContractTests {

	private static final String KEYS = "clusterboot.entities.context=security,tenant,locale,cp.slf4j";

	private static final ThreadLocal<Object> TENANT = new InheritableThreadLocal<>();

	@BeforeEach
	void registerAccessors() {
		ContextRegistry.getInstance()
			.registerThreadLocalAccessor("tenant", TENANT)
			.registerThreadLocalAccessor(new Slf4jThreadLocalAccessor())
			.registerThreadLocalAccessor("locale", () -> LocaleContextHolder.getLocale().toLanguageTag(),
					(tag) -> LocaleContextHolder.setLocale(Locale.forLanguageTag(tag)),
					LocaleContextHolder::resetLocaleContext);
	}

	@AfterEach
	void clear() {
		List.of("tenant", "locale", "cp.slf4j").forEach(ContextRegistry.getInstance()::removeThreadLocalAccessor);
		logOut();
		MDC.clear();
		LocaleContextHolder.resetLocaleContext();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void reachesActivationsAndNestedCallsButNoTimerAndNoOtherCaller() {
		local(Office.class, Checks.class).withPropertyValues(KEYS).run((context) -> assertCarried(context, context));
	}

	@Test
	@Tag("slow")
	void travelsBetweenMembersUpToTheSizeOfAPayload() {
		member(Office.class, Checks.class).withPropertyValues(KEYS)
			.run((host) -> member().withPropertyValues(KEYS, seed(host)).run((caller) -> {
				assertCarried(caller, host);
				logIn("ann", IntStream.range(0, 10_000).mapToObj((i) -> "ROLE_" + i).toArray(String[]::new));
				assertThat(desk(caller).who()).isEqualTo("ann@ann-co");
				TENANT.set("x".repeat(2_000_000));
				assertThatExceptionOfType(UndeliveredException.class).isThrownBy(desk(caller)::who)
					.withMessageContaining("max-payload-size");
			}));
	}

	private static void assertCarried(ApplicationContext caller, ApplicationContext host) {
		Desk desk = desk(caller);
		logIn("ann", "ROLE_ADMIN");
		MDC.put("order", "1,ü %+");
		LocaleContextHolder.setLocale(Locale.CANADA_FRENCH);
		assertThat(desk.details()).isEqualTo("ann null [ROLE_ADMIN] 1,ü %+ fr_CA");
		logIn("bob");
		assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(desk::details);
		assertThat(desk.viaCallback().join()).isEqualTo("bob@bob-co");
		assertThat(desk.viaMono(2).block()).isEqualTo("bob@bob-co");
		logOut();
		assertThat(desk.who()).isEqualTo("null@null");
		assertThatExceptionOfType(AuthenticationCredentialsNotFoundException.class).isThrownBy(desk::details);
		await().untilAsserted(
				() -> assertThat(host.getBean(Journal.class).lines).filteredOn((line) -> line.startsWith("a "))
					.containsExactly("a activated ann@ann-co", "a timer null@null"));
	}

	@Test
	@Tag("slow")
	void hostTakesOnlyItsOwnKeysAndWarns(CapturedOutput output) {
		member(Office.class).withPropertyValues("clusterboot.entities.context=tenant")
			.run((host) -> member().withPropertyValues(KEYS, seed(host)).run((caller) -> {
				logIn("ann");
				assertThat(desk(caller).who()).isEqualTo("null@ann-co");
				assertThat(output).contains("Members list different context for entities");
			}));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void monoTakesTheContextOfEachSubscriber(boolean automatic) {
		if (automatic) {
			Hooks.enableAutomaticContextPropagation();
		}
		try {
			local(Office.class, ReactiveChecks.class).withPropertyValues(KEYS).run((context) -> {
				logIn("ann");
				Mono<String> call = desk(context).viaMono(1);
				logOut();
				assertThat(call.contextWrite(Context.of("tenant", "t"))
					.contextWrite(ReactiveSecurityContextHolder
						.withAuthentication(new TestingAuthenticationToken("bob", "", "ROLE_USER")))
					.block()).isEqualTo("bob@t");
				assertThatException().isThrownBy(call::block)
					.isInstanceOfAny(AccessDeniedException.class, AuthenticationCredentialsNotFoundException.class);
			});
		}
		finally {
			Hooks.disableAutomaticContextPropagation();
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void futureOfAnEarlierCallDoesNotLendItsIdentity() {
		local(Office.class).withPropertyValues(KEYS).run((context) -> {
			logIn("ann");
			desk(context).prefetch().join();
			logIn("bob");
			assertThat(desk(context).usePrefetched().join()).isEqualTo("null@null");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void activationThatIsDeniedToOneUserFailsNoOther() {
		local(Office.class).withPropertyValues(KEYS).run((context) -> {
			logIn("guest");
			CompletableFuture<String> denied = desk(context).viaMono(0).toFuture();
			logIn("ann");
			CompletableFuture<String> allowed = desk(context).viaMono(0).toFuture();
			context.getBean(Journal.class).lines.add("callback");
			assertThatException().isThrownBy(denied::join).withCauseInstanceOf(AccessDeniedException.class);
			assertThat(allowed.join()).isEqualTo("ann@ann-co");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void activationForDroppedTimersHasTheContextOfTheCallThatFailed() {
		local(Reminder.class).withPropertyValues(KEYS).run((context) -> {
			logIn("ann");
			assertThatException().isThrownBy(context.getBean(ClusterEntities.class).get(Runnable.class, "a")::run);
			await().until(() -> context.getBean(Journal.class).lines.size() == 2);
			assertThat(context.getBean(Journal.class).lines).containsOnly("ann-co");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void weakAuthenticationStaysWeak() {
		local(Office.class, Checks.class).withPropertyValues(KEYS).run((context) -> {
			List<GrantedAuthority> admin = AuthorityUtils.createAuthorityList("ROLE_ADMIN");
			for (Authentication weak : List.of(new AnonymousAuthenticationToken("k", "ann", admin),
					new RememberMeAuthenticationToken("k", "ann", admin))) {
				SecurityContextHolder.getContext().setAuthentication(weak);
				assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(desk(context)::details);
			}
			SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("unchecked", ""));
			assertThat(desk(context).who()).isEqualTo("null@null");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void valueThatIsNoTextFailsTheCall() {
		local(Office.class).withPropertyValues(KEYS).run((context) -> {
			TENANT.set(Map.of("id", 7));
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(desk(context)::who)
				.withMessageContaining("'tenant' of clusterboot.entities.context");
			assertThat(context.getBean(Journal.class).lines).isEmpty();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void threadsInheritNothing(boolean virtual) {
		logIn("ann");
		local(Office.class).withPropertyValues("spring.threads.virtual.enabled=" + virtual)
			.run((context) -> assertThat(desk(context).who()).isEqualTo("null@null"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void keyWithoutAnAccessorFailsTheStart() {
		local().withPropertyValues("clusterboot.entities.context=tennant")
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("'tennant', which has no"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Office.class, SecuredTask.class, RoleTask.class, ComposedTask.class })
	@Tag("slow")
	@Tag("patient")
	void checkOfAnIdentityFailsTheStartWithoutTheProperty(Class<?> entity) {
		local(entity, Checks.class).run((context) -> assertThat(context).getFailure()
			.hasMessageContaining("Add 'security' to clusterboot.entities.context"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void checkOnlyWarnsIfAnAspectMaySetTheIdentity(CapturedOutput output) {
		local(RoleTask.class, Checks.class)
			.withBean(Advisor.class, () -> new NameMatchMethodPointcutAdvisor(new SimpleTraceInterceptor()))
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("An access check may fail");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void securedLifecycleFailsTheStart() {
		local(SecuredTask.class, Checks.class).withPropertyValues(KEYS)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("@Secured on passivate()"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void checkThatMayNeedNoIdentityOnlyWarns(CapturedOutput output) {
		local(OpenTask.class, Checks.class)
			.run((context) -> context.getBean(ClusterEntities.class).get(Runnable.class, "a").run());
		assertThat(output).contains("An access check may fail");
	}

	private static String seed(ApplicationContext host) {
		return "clusterboot.seed-nodes=" + host.getBean(Cluster.class).self().address();
	}

	private static Desk desk(ApplicationContext context) {
		return context.getBean(ClusterEntities.class).get(Desk.class, "a");
	}

	private static void logIn(String name, String... roles) {
		SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken(name, "password", roles));
		TENANT.set(name + "-co");
	}

	private static void logOut() {
		SecurityContextHolder.clearContext();
		TENANT.remove();
	}

	@EnableMethodSecurity(securedEnabled = true, jsr250Enabled = true)
	static class Checks {

	}

	@EnableReactiveMethodSecurity
	static class ReactiveChecks {

	}

	interface Desk {

		String who();

		@PreAuthorize("hasRole('ADMIN') and isFullyAuthenticated()")
		String details();

		@PreAuthorize("isAuthenticated()")
		Mono<String> viaMono(int hops);

		CompletableFuture<String> viaCallback();

		CompletableFuture<String> prefetch();

		CompletableFuture<String> usePrefetched();

		CompletableFuture<String> awaitCallback();

	}

	@ClusterEntity(Desk.class)
	static class Office implements Desk, EntityLifecycle {

		private final ClusterEntities entities;

		private final Journal journal;

		private Desk next;

		private CompletableFuture<String> prefetched;

		Office(ClusterEntities entities, Journal journal) {
			this.entities = entities;
			this.journal = journal;
		}

		@Override
		public void activate(EntityContext context) {
			if (who().startsWith("guest")) {
				awaitCallback().join();
				throw new AuthorizationDeniedException("No guests");
			}
			this.next = this.entities.get(Desk.class, context.id() + "+");
			this.journal.lines.add(context.id() + " activated " + who());
			context.schedule(Duration.ZERO, () -> this.journal.lines.add(context.id() + " timer " + who()));
		}

		@Override
		public String who() {
			Authentication user = SecurityContextHolder.getContext().getAuthentication();
			return ((user != null) ? user.getName() : null) + "@" + TENANT.get();
		}

		@Override
		public String details() {
			Authentication user = SecurityContextHolder.getContext().getAuthentication();
			return "%s %s %s %s %s".formatted(user.getPrincipal(), user.getCredentials(), user.getAuthorities(),
					MDC.get("order"), LocaleContextHolder.getLocale());
		}

		@Override
		public Mono<String> viaMono(int hops) {
			return (hops == 0) ? Mono.just(who())
					: Mono.delay(Duration.ofMillis(1)).flatMap((tick) -> this.next.viaMono(hops - 1));
		}

		@Override
		public CompletableFuture<String> viaCallback() {
			this.prefetched = this.next.awaitCallback();
			return usePrefetched();
		}

		@Override
		public CompletableFuture<String> prefetch() {
			this.prefetched = this.next.awaitCallback();
			return CompletableFuture.completedFuture("");
		}

		@Override
		public CompletableFuture<String> usePrefetched() {
			CompletableFuture<String> result = this.prefetched.thenApply((done) -> this.next.who());
			this.journal.lines.add("callback");
			return result;
		}

		@Override
		public CompletableFuture<String> awaitCallback() {
			await().until(() -> this.journal.lines.remove("callback"));
			return CompletableFuture.completedFuture("");
		}

	}

	@ClusterEntity(Runnable.class)
	static class Reminder implements Runnable, EntityLifecycle {

		private final Journal journal;

		Reminder(Journal journal) {
			this.journal = journal;
		}

		@Override
		public void activate(EntityContext context) {
			this.journal.lines.add(String.valueOf(TENANT.get()));
			context.schedule(Duration.ofHours(1), this);
		}

		@Override
		public void run() {
			throw new IllegalStateException("broken");
		}

	}

	@ClusterEntity(Runnable.class)
	@Secured("ROLE_ADMIN")
	static class SecuredTask implements Runnable, EntityLifecycle {

		@Override
		public void run() {
		}

		@Override
		public void passivate() {
		}

	}

	@ClusterEntity(Runnable.class)
	@RolesAllowed("ADMIN")
	static class RoleTask implements Runnable {

		@Override
		public void run() {
		}

	}

	@ClusterEntity(Runnable.class)
	static class OpenTask extends RoleTask {

		@Override
		@PermitAll
		@PreAuthorize("1 < 2")
		public void run() {
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@PostAuthorize("hasAuthority('audit')")
	@interface Audited {

	}

	@ClusterEntity(Runnable.class)
	static class ComposedTask implements Runnable {

		@Override
		@Audited
		public void run() {
		}

	}

}
