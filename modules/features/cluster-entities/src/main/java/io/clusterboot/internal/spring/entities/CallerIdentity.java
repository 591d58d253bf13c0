package io.clusterboot.internal.spring.entities;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.clusterboot.messaging.HandlerFailedException;

import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;

/**
 * What travels of a security context: the level of trust, the name and the authorities.
 */
final class CallerIdentity {

	private CallerIdentity() {
	}

	static Stream<?> toParts(Object context) {
		Authentication user = ((SecurityContext) context).getAuthentication();
		// the name of a token that has yet to be checked may be its credential
		if (user == null || !user.isAuthenticated()) {
			return Stream.empty();
		}
		String trust = (user instanceof AnonymousAuthenticationToken) ? "anonymous"
				: (user instanceof RememberMeAuthenticationToken) ? "remembered" : "full";
		return Stream.concat(Stream.of(trust, Objects.toString(user.getName(), "")),
				user.getAuthorities().stream().map(GrantedAuthority::getAuthority).filter(Objects::nonNull));
	}

	static Object fromParts(List<String> parts) {
		List<GrantedAuthority> authorities = AuthorityUtils.createAuthorityList(parts.subList(2, parts.size()));
		return new SecurityContextImpl(switch (parts.get(0)) {
			case "full" -> UsernamePasswordAuthenticationToken.authenticated(parts.get(1), null, authorities);
			case "remembered" -> new RememberMeAuthenticationToken("entity", parts.get(1), authorities);
			case "anonymous" -> new AnonymousAuthenticationToken("entity", parts.get(1), authorities);
			default -> throw new IllegalArgumentException("The security context has an unknown format");
		});
	}

	/**
	 * Recreates a refusal of method security, which a web application turns into a
	 * status.
	 */
	static Throwable atCaller(HandlerFailedException failure) {
		return switch (failure.failureType()) {
			case "AuthorizationDeniedException" -> new AuthorizationDeniedException(failure.failureMessage());
			case "AuthenticationCredentialsNotFoundException" ->
				new AuthenticationCredentialsNotFoundException(failure.failureMessage(), failure);
			default -> failure;
		};
	}

}
