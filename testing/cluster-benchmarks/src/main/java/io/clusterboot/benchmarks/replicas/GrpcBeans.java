package io.clusterboot.benchmarks.replicas;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

import io.clusterboot.benchmarks.local.Members;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Drainable;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import io.grpc.TlsChannelCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.Assert;

/** The beans of a plain server and client of gRPC, with TLS and its default threads. */
@Configuration(proxyBeanMethods = false)
class GrpcBeans {

	static final String KEY_STORE = "grpc.p12";

	private static final String PASSWORD = "benchmark";

	private static final Marshaller<byte[]> BYTES = new Format<>((bytes) -> bytes, (bytes) -> bytes);

	private static final MethodDescriptor<byte[], Integer> UPLOAD = MethodDescriptor
		.newBuilder(BYTES, json(Integer.class))
		.setFullMethodName("Catalog/Upload")
		.setType(MethodType.UNARY)
		.build();

	private static final MethodDescriptor<Integer, Item> ALL = MethodDescriptor
		.newBuilder(json(Integer.class), json(Item.class))
		.setFullMethodName("Catalog/All")
		.setType(MethodType.SERVER_STREAMING)
		.build();

	/** Creates the certificate that the server presents and the client trusts. */
	static void createKeyStore(Path directory) throws IOException {
		Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
				"-genkeypair", "-keyalg", "EC", "-dname", "CN=host", "-ext", "SAN=ip:" + Members.HOST, "-storepass",
				PASSWORD, "-keystore", directory.resolve(KEY_STORE).toString())
			.redirectErrorStream(true)
			.start();
		String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (keytool.onExit().join().exitValue() != 0) {
			throw new IOException("keytool has failed: " + output);
		}
	}

	@Bean
	ApplicationRunner operations(Replica replica, Loads loads, @Value("${port}") int port,
			@Value("${keys}") String file) {
		return (arguments) -> {
			KeyStore store = KeyStore.getInstance(new File(file), PASSWORD.toCharArray());
			if (replica.number() == Replica.HOST) {
				serve(store, port);
				return;
			}
			TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
			trust.init(store);
			Channel channel = Grpc
				.newChannelBuilderForAddress(Members.HOST, port,
						TlsChannelCredentials.newBuilder().trustManager(trust.getTrustManagers()).build())
				.build();
			loads.addUploads((bytes) -> ClientCalls.blockingUnaryCall(channel, UPLOAD, CallOptions.DEFAULT, bytes));
			loads.addStreams((size, receiver) -> {
				Receiver items = new Receiver(receiver, new CompletableFuture<>());
				ClientCalls.asyncServerStreamingCall(channel.newCall(ALL, CallOptions.DEFAULT), size, items);
				items.end().join();
			});
		};
	}

	private static void serve(KeyStore store, int port) throws Exception {
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(store, PASSWORD.toCharArray());
		NettyServerBuilder
			.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
					TlsServerCredentials.newBuilder().keyManager(keys.getKeyManagers()).build())
			.addService(ServerServiceDefinition.builder("Catalog")
				.addMethod(UPLOAD, ServerCalls.asyncUnaryCall((bytes, answer) -> {
					answer.onNext(bytes.length);
					answer.onCompleted();
				}))
				.addMethod(ALL, ServerCalls.asyncServerStreamingCall(GrpcBeans::stream))
				.build())
			.build()
			.start();
	}

	/** Writes while the client reads, as the manual of gRPC describes. */
	private static void stream(int size, StreamObserver<Item> answers) {
		ServerCallStreamObserver<Item> call = (ServerCallStreamObserver<Item>) answers;
		AtomicInteger sent = new AtomicInteger();
		call.setOnReadyHandler(() -> {
			while (sent.get() < size && call.isReady()) {
				call.onNext(new Item(sent.get(), 0, Replica.HOST));
				if (sent.incrementAndGet() == size) {
					call.onCompleted();
				}
			}
		});
	}

	private static <T> Marshaller<T> json(Class<T> type) {
		ObjectWriter writer = JsonMapper.shared().writerFor(type);
		ObjectReader reader = JsonMapper.shared().readerFor(type);
		return new Format<>(writer::writeValueAsBytes, reader::readValue);
	}

	/** Copies a message once in each direction, as generated code does. */
	private record Format<T>(Function<T, byte[]> encoder, Function<byte[], T> decoder) implements Marshaller<T> {

		@Override
		public InputStream stream(T value) {
			return new Message(this.encoder.apply(value));
		}

		@Override
		public T parse(InputStream message) {
			try {
				byte[] bytes = new byte[message.available()];
				Assert.state(message.readNBytes(bytes, 0, bytes.length) == bytes.length, "A message is cut off");
				return this.decoder.apply(bytes);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

	private static final class Message extends ByteArrayInputStream implements Drainable {

		Message(byte[] bytes) {
			super(bytes);
		}

		@Override
		public int drainTo(OutputStream target) throws IOException {
			return (int) transferTo(target);
		}

	}

	private record Receiver(Consumer<Item> receiver,
			CompletableFuture<Boolean> end) implements ClientResponseObserver<Integer, Item> {

		/** Otherwise each element would wait for a request from another thread. */
		@Override
		public void beforeStart(ClientCallStreamObserver<Integer> call) {
			call.disableAutoRequestWithInitial(Integer.MAX_VALUE);
		}

		@Override
		public void onNext(Item item) {
			this.receiver.accept(item);
		}

		@Override
		public void onError(Throwable failure) {
			this.end.completeExceptionally(failure);
		}

		@Override
		public void onCompleted() {
			this.end.complete(true);
		}

	}

}
