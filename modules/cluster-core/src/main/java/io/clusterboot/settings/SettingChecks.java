package io.clusterboot.settings;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;

/**
 * Checks the values of settings. Each exception contains the name of the property.
 */
final class SettingChecks {

	private static final Set<String> WILDCARDS = Set.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0", "*");

	private SettingChecks() {
	}

	static <T extends Comparable<T>> void between(String property, T value, T least, T most) {
		if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
			throw new InvalidSettingException(property,
					text(value) + " is out of range, it must be between " + text(least) + " and " + text(most));
		}
	}

	static void reachableAddress(String property, NodeAddress address) {
		if (WILDCARDS.contains(address.host())) {
			throw new InvalidSettingException(property, "'" + address.host()
					+ "' is a wildcard that other members cannot dial, name the address at which they reach this member");
		}
	}

	static void role(String property, String role) {
		if (role.isBlank() || utf8(role) > Limits.ROLE_BYTES) {
			throw new InvalidSettingException(property,
					"a role must have between 1 and " + Limits.ROLE_BYTES + " characters (bytes in UTF-8)");
		}
		printable(property, role);
	}

	static void name(String property, String name, int least) {
		if (name.length() < least || name.length() > Limits.NAME_LENGTH) {
			throw new InvalidSettingException(property,
					"must have between " + least + " and " + Limits.NAME_LENGTH + " characters");
		}
		printable(property, name);
	}

	private static void printable(String property, String text) {
		if (!Limits.isPrintable(text)) {
			throw new InvalidSettingException(property, "must not have control characters");
		}
	}

	private static long utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

	private static String text(Object value) {
		return (value instanceof Duration duration) ? duration.toMillis() + "ms" : String.valueOf(value);
	}

}
