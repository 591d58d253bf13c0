package io.clusterboot.spring.test;

import java.util.Set;

import io.clusterboot.NodeAddress;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;

/**
 * Tests for {@link TestNetwork}.
 */
class TestNetworkTests {

	private final TestNetwork network = new TestNetwork();

	@Test
	void holdsACallWhoseOptionsTheApplicationHasReplaced() {
		NettyChannelBuilder builder = mock();
		this.network.customizerOf(NodeAddress.parse("127.0.0.1:1")).customize(builder);
		ArgumentCaptor<ClientInterceptor> interceptor = ArgumentCaptor.captor();
		then(builder).should().intercept(interceptor.capture());
		ClientCall<Object, Object> call = mock();
		Channel channel = mock();
		given(channel.authority()).willReturn("127.0.0.1:2");
		given(channel.newCall(any(), any())).willReturn(call);

		this.network.partition(Set.of(NodeAddress.parse("127.0.0.1:2")));
		interceptor.getValue().interceptCall(null, CallOptions.DEFAULT, channel).start(mock(), new Metadata());
		then(call).should(never()).start(any(), any());
		this.network.partition(Set.of());
		then(call).should().start(any(), any());
	}

}
