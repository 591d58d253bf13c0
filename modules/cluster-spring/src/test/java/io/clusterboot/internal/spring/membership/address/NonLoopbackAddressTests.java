package io.clusterboot.internal.spring.membership.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NonLoopbackAddress}.
 */
class NonLoopbackAddressTests {

	@Test
	void prefersTheFirstPrivateIpv4Address() throws UnknownHostException {
		assertThat(best("fd00::5", "203.0.113.7", "10.0.0.5", "192.168.0.5")).isEqualTo("10.0.0.5");
	}

	@Test
	void prefersIpv4OverIpv6() throws UnknownHostException {
		assertThat(best("fd00::5", "203.0.113.7")).isEqualTo("203.0.113.7");
	}

	@Test
	void fallsBackToIpv6() throws UnknownHostException {
		assertThat(best("::1", "fe80::1", "fd00::5")).isEqualTo("fd00:0:0:0:0:0:0:5");
	}

	@Test
	void ignoresLoopbackAndLinkLocalAddresses() throws UnknownHostException {
		assertThat(best("127.0.0.1", "169.254.3.4", "::1", "fe80::1")).isNull();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10.0.1.0/24                         | 10.0.1.5
			10.0.1.5/32                         | 10.0.1.5
			172.16.9.9/12                       | 172.19.0.2
			FDAA::/16                           | fdaa:0:0:0:0:0:0:3
			::/0                                | 2001:db8:0:0:0:0:0:1
			10.0.1.4/32, fdaa::/16,,10.0.0.0/8  | fdaa:0:0:0:0:0:0:3
			""")
	void takesTheFirstPreferredNetworkWithAnAddress(String networks, String expected) throws UnknownHostException {
		assertThat(best(List.of(networks.split(",")), "10.0.0.5", "172.19.0.2", "10.0.1.5", "2001:db8::1", "fdaa::3"))
			.isEqualTo(expected);
	}

	@Test
	void namesTheAddressesIfNoneIsInAPreferredNetwork() {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> best(List.of("::/0"), "10.0.0.5"))
			.withMessageEndingWith("which has [10.0.0.5]");
	}

	@ParameterizedTest
	@ValueSource(strings = { "10.0", "10.0.0.0", "10.0.0.0/", "10.0.0.0/33", "10.0.0.0/-1", "::/129", "localhost/8",
			"/8", "10.0.0.0/8;::/0" })
	void refusesWhatIsNotANetwork(String text) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> best(List.of("10.0.0.0/8", text), "10.0.0.5"))
			.withMessageContaining("'" + text + "' is not a network");
	}

	private static String best(String... literals) throws UnknownHostException {
		return best(List.of(), literals);
	}

	private static String best(List<String> networks, String... literals) throws UnknownHostException {
		List<InetAddress> addresses = new ArrayList<>();
		for (String literal : literals) {
			addresses.add(InetAddress.getByName(literal));
		}
		return NonLoopbackAddress.select(addresses, networks);
	}

}
