package com.example.portal;

import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.springframework.context.ApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** A client that sends its cookies to all members, as behind a load balancer. */
final class Visitor {

	private final CookieManager cookies = new CookieManager();

	private final HttpClient client = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.cookieHandler(this.cookies)
		.build();

	Visitor logIn(ApplicationContext member) throws Exception {
		HttpResponse<String> response = post(member, "/login", "username=ann&password=secret");
		assertThat(response.headers().firstValue("Location").orElseThrow()).doesNotContain("error");
		return this;
	}

	HttpResponse<String> post(ApplicationContext member, String path, String form) throws Exception {
		return this.client.send(HttpRequest.newBuilder(uri("http", member, path))
			.header("Content-Type", "application/x-www-form-urlencoded")
			.POST(BodyPublishers.ofString(form))
			.build(), BodyHandlers.ofString());
	}

	String sessionId() {
		String cookie = this.cookies.getCookieStore().getCookies().get(0).getValue();
		return new String(Base64.getDecoder().decode(cookie), StandardCharsets.UTF_8);
	}

	Socket open(ApplicationContext member, String path) throws Exception {
		Socket socket = new Socket();
		socket.connection = this.client.newWebSocketBuilder()
			.buildAsync(uri("ws", member, path), socket)
			.get(20, TimeUnit.SECONDS);
		return socket;
	}

	private static URI uri(String scheme, ApplicationContext member, String path) {
		return URI.create(scheme + "://127.0.0.1:" + member.getEnvironment().getProperty("local.server.port") + path);
	}

	static final class Socket implements WebSocket.Listener {

		/** Completes with the status when the server closes the socket. */
		final CompletableFuture<Integer> closed = new CompletableFuture<>();

		private final CompletableFuture<Void> confirmation = new CompletableFuture<>();

		private final BlockingQueue<String> texts = new LinkedBlockingQueue<>();

		private WebSocket connection;

		void send(String text) throws Exception {
			this.connection.sendText(text, true).get(20, TimeUnit.SECONDS);
		}

		String ask(String text) throws Exception {
			send(text);
			return this.texts.poll(20, TimeUnit.SECONDS);
		}

		void abort() {
			this.connection.abort();
		}

		@Override
		public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
			this.texts.add(text.toString());
			return WebSocket.Listener.super.onText(socket, text, last);
		}

		/** Never confirms, so that the test can go on sending. */
		@Override
		public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
			this.closed.complete(status);
			return this.confirmation;
		}

	}

}
