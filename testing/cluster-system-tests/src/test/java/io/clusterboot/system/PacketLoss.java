package io.clusterboot.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The share of the packets from one host that is dropped, for each receiver. It is a
 * program for the packet filter of the kernel (classic BPF). One program covers all
 * receivers, so that they change at the same time.
 */
final class PacketLoss {

	// Offset of the IPv4 address of the receiver in an Ethernet frame.
	private static final int RECEIVER_OFFSET = 30;

	// SKF_AD_OFF + SKF_AD_RANDOM of linux/filter.h: a random number.
	private static final long RANDOM = 0xFFFF_F038L;

	private static final int LOAD = 0x20;

	private static final int JUMP_IF_EQUAL = 0x15;

	private static final int JUMP_IF_GREATER = 0x25;

	private static final int RETURN = 0x06;

	// TC_ACT_OK and TC_ACT_SHOT of linux/pkt_cls.h.
	private static final String PASS = instruction(RETURN, 0, 0, 0);

	private static final String DROP = instruction(RETURN, 0, 0, 2);

	private final SortedMap<Long, Double> rates = new TreeMap<>();

	/** Sets the share of the packets to a host that is dropped, from 0 to 1. */
	void set(Host to, double rate) {
		if (rate < 0 || rate > 1) {
			throw new IllegalArgumentException("rate must be from 0 to 1: " + rate);
		}
		this.rates.put(to.number(), rate);
	}

	void clear() {
		this.rates.clear();
	}

	/**
	 * Returns the program in the format of {@code tc filter ... bpf bytecode}. Its result
	 * is 2 for a packet to drop, else 0.
	 */
	String program() {
		List<String> program = new ArrayList<>();
		for (Map.Entry<Long, Double> receiver : this.rates.entrySet()) {
			program.add(instruction(LOAD, 0, 0, RECEIVER_OFFSET));
			program.add(instruction(JUMP_IF_EQUAL, 0, 4, receiver.getKey()));
			program.add(instruction(LOAD, 0, 0, RANDOM));
			// With a rate of 1, one packet in 2^32 passes.
			program.add(instruction(JUMP_IF_GREATER, 0, 1, Math.round((1 - receiver.getValue()) * 0xFFFF_FFFFL)));
			program.add(DROP);
			program.add(PASS);
		}
		program.add(PASS);
		return program.size() + "," + String.join(",", program);
	}

	private static String instruction(int code, int ifTrue, int ifFalse, long operand) {
		return code + " " + ifTrue + " " + ifFalse + " " + operand;
	}

}
