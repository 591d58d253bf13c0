package io.clusterboot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NodeAddress}.
 */
class NodeAddressTests {

	@Test
	void addressesAndIdsCompareAndHashLikeOtherRecords() {
		record Address(String host, int port) {
		}
		record Id(Address address, long incarnation) {
		}
		NodeAddress address = new NodeAddress("Shop", 7946);
		assertThat(address).isEqualTo(new NodeAddress("shop", 7946))
			.isNotIn(new NodeAddress("shop", 7947), new NodeAddress("shed", 7946), "shop:7946", null)
			.hasSameHashCodeAs(new Address("shop", 7946));
		long incarnation = 1L << 40;
		assertThat(new NodeId(address, incarnation)).isEqualTo(new NodeId(new NodeAddress("shop", 7946), incarnation))
			.isNotIn(new NodeId(address, 1), new NodeId(address.withPort(1), incarnation), address, null)
			.hasSameHashCodeAs(new Id(new Address("shop", 7946), incarnation));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10.0.0.5:1         | 10.0.0.5   | 1
			' Shop_App_1:1 '   | shop_app_1 | 1
			shop.test.:1       | shop.test. | 1
			[::1]:1            | ::1        | 1
			[fe80::1%eth0]:1   | fe80::1%eth0 | 1
			10.0.0.5           | 10.0.0.5   | 7000
			shop               | shop       | 7000
			[fd00::5]          | fd00::5    | 7000
			""")
	void readsHostAndPort(String text, String host, int port) {
		assertThat(NodeAddress.parse(text, 7000)).isEqualTo(new NodeAddress(host, port));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			http://shop:1          | without a scheme such as http://
			http://shop            | without a scheme such as http://
			akka.tcp://sys@shop:1  | without a scheme such as akka.tcp://
			a:1;b:2                | semicolon
			a;b                    | semicolon
			a:1,b:2                | comma
			a:1 b:2                | space
			${SEEDS}               | placeholder
			"a:1"                  | quotation marks
			["a:1"                 | quotation marks
			[a:1                   | brackets are only for an IPv6 address
			b:2]                   | brackets are only for an IPv6 address
			[10.0.0.5:1]           | brackets are only for an IPv6 address
			::1:7946               | an IPv6 address must stand in brackets
			fd00::5                | an IPv6 address must stand in brackets
			7947                   | a port without a host
			shop:1:2               | the host must be
			:1                     | the host must be
			shop:                  | the port must be a number
			shop:1/cluster         | the port must be a number
			shop:70000             | between 0 and 65535
			""")
	void namesTheMistake(String text, String mistake) {
		assertThatExceptionOfType(InvalidAddressException.class).isThrownBy(() -> NodeAddress.parse(text, 7000))
			.withMessageContaining(mistake)
			.satisfies((failure) -> assertThat(failure.value()).isEqualTo(text));
	}

	@Test
	void needsAPortWithoutADefault() {
		assertThatExceptionOfType(InvalidAddressException.class).isThrownBy(() -> NodeAddress.parse("shop"))
			.withMessageContaining("expected host:port");
	}

}
