package io.clusterboot.internal.spring.membership.address;

import java.math.BigInteger;
import java.net.InetAddress;

import io.clusterboot.InvalidSettingException;
import io.netty.util.NetUtil;

/** The IP addresses that share their first bits with a base address. */
record IpNetwork(InetAddress base, int prefixBits) {

	static IpNetwork parse(String cidr) {
		String[] parts = cidr.strip().split("/", -1);
		InetAddress base = NetUtil.createInetAddressFromIpAddressString(parts[0]);
		if (base == null || parts.length != 2 || !parts[1].matches("[0-9]{1,3}")
				|| Integer.parseInt(parts[1]) > base.getAddress().length * Byte.SIZE) {
			throw new InvalidSettingException(NonLoopbackAddress.PREFERRED_NETWORKS,
					"'" + cidr + "' is not a network in CIDR notation, such as 10.0.1.0/24 or fdaa::/16");
		}
		return new IpNetwork(base, Integer.parseInt(parts[1]));
	}

	boolean contains(InetAddress address) {
		byte[] bytes = address.getAddress();
		BigInteger difference = new BigInteger(1, bytes).xor(new BigInteger(1, this.base.getAddress()));
		return bytes.length == this.base.getAddress().length
				&& difference.bitLength() <= bytes.length * Byte.SIZE - this.prefixBits;
	}

}
