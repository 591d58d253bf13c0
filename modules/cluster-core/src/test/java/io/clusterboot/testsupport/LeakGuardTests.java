package io.clusterboot.testsupport;

import java.lang.reflect.Method;

import io.netty.buffer.ByteBufAllocator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class LeakGuardTests {

	@BeforeEach
	void failOnLeaksOfEarlierTests() {
		LeakGuard.check();
	}

	@Test
	void failsOnOneLeakedBufferOfGrpcAndNamesTheTest() throws Exception {
		allocatorOfGrpc().ioBuffer(1).writeByte(1);
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> new LeakGuard().launcherSessionClosed(null))
			.withMessageContaining("LEAK: a ByteBuf was not released")
			.withMessageContaining("[method:failsOnOneLeakedBufferOfGrpcAndNamesTheTest()]");
	}

	@Test
	void failsOnlyIfABufferOfNettyIsNotReleased() {
		ByteBufAllocator.DEFAULT.ioBuffer(1).release();
		assertThatNoException().isThrownBy(LeakGuard::check);
		ByteBufAllocator.DEFAULT.ioBuffer(1).writeByte(1);
		assertThatExceptionOfType(AssertionError.class).isThrownBy(LeakGuard::check);
	}

	private static ByteBufAllocator allocatorOfGrpc() throws ReflectiveOperationException {
		Method method = Class.forName("io.grpc.netty.Utils").getDeclaredMethod("getByteBufAllocator", boolean.class);
		method.setAccessible(true);
		return (ByteBufAllocator) method.invoke(null, false);
	}

}
