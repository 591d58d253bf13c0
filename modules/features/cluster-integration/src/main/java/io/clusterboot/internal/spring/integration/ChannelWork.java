package io.clusterboot.internal.spring.integration;

import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.integration.channel.AbstractExecutorChannel;
import org.springframework.integration.channel.PublishSubscribeChannel;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.support.ExecutorChannelInterceptor;

/**
 * Counts the tasks that a channel has queued in its executor, and reports those that run
 * as work. It must be the first interceptor, because one can hide a message from the
 * next.
 */
final class ChannelWork implements ExecutorChannelInterceptor {

	private final AbstractExecutorChannel channel;

	private final RunningWork work;

	private long submitted;

	private long begun;

	ChannelWork(AbstractExecutorChannel channel, RunningWork work) {
		this.channel = channel;
		this.work = work;
	}

	@Override
	public Message<?> preSend(Message<?> message, MessageChannel channel) {
		submit(tasksPerMessage());
		return message;
	}

	@Override
	public void afterSendCompletion(Message<?> message, MessageChannel channel, boolean sent, @Nullable Exception ex) {
		if (!sent) {
			submit(-tasksPerMessage());
		}
	}

	@Override
	public Message<?> beforeHandle(Message<?> message, MessageChannel channel, MessageHandler handler) {
		// In this order, a hand-over sees the task as queued or as running.
		this.work.enter();
		begin();
		return message;
	}

	@Override
	public void afterMessageHandled(Message<?> message, MessageChannel channel, MessageHandler handler,
			@Nullable Exception ex) {
		this.work.exit();
	}

	private int tasksPerMessage() {
		return (this.channel instanceof PublishSubscribeChannel) ? this.channel.getSubscriberCount() : 1;
	}

	private synchronized void submit(int tasks) {
		this.submitted = Math.max(this.begun, this.submitted + tasks);
		notifyAll();
	}

	private synchronized void begin() {
		this.begun = Math.min(this.submitted, this.begun + 1);
		notifyAll();
	}

	/**
	 * Waits until the tasks that are queued now have begun. Later tasks do not count,
	 * because senders outside the role may keep the channel busy.
	 * @param deadline a value of {@link System#nanoTime()}
	 * @return whether they have begun in time
	 */
	synchronized boolean awaitBegin(long deadline) throws InterruptedException {
		long target = this.submitted;
		while (this.begun < Math.min(target, this.submitted)) {
			long left = deadline - System.nanoTime();
			if (left <= 0) {
				// An executor may discard tasks, which must not delay each later
				// hand-over.
				this.begun = this.submitted;
				return false;
			}
			TimeUnit.NANOSECONDS.timedWait(this, left);
		}
		return true;
	}

}
