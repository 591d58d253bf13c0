package io.clusterboot.internal.entities.protocol;

import java.util.List;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * A linked list whose entries belong to the mailboxes. Each call moves its mailbox
 * several times, which then needs neither a hash nor an allocation.
 */
final class MailboxList {

	private @Nullable Entry first;

	private @Nullable Entry last;

	private int size;

	int size() {
		return this.size;
	}

	@Nullable Mailbox first() {
		return (this.first != null) ? this.first.mailbox : null;
	}

	@Nullable Mailbox first(Predicate<Mailbox> condition) {
		for (Entry entry = this.first; entry != null; entry = entry.next) {
			if (condition.test(entry.mailbox)) {
				return entry.mailbox;
			}
		}
		return null;
	}

	void copyTo(List<Mailbox> target) {
		for (Entry entry = this.first; entry != null; entry = entry.next) {
			target.add(entry.mailbox);
		}
	}

	/** The place of a mailbox in up to one list. */
	static final class Entry {

		private final Mailbox mailbox;

		private @Nullable MailboxList list;

		private @Nullable Entry previous;

		private @Nullable Entry next;

		Entry(Mailbox mailbox) {
			this.mailbox = mailbox;
		}

		boolean isIn(MailboxList list) {
			return list.equals(this.list);
		}

		void moveToEndOf(MailboxList list) {
			remove();
			this.list = list;
			this.previous = list.last;
			if (list.last != null) {
				list.last.next = this;
			}
			else {
				list.first = this;
			}
			list.last = this;
			list.size++;
		}

		void remove() {
			MailboxList list = this.list;
			if (list == null) {
				return;
			}
			if (this.previous != null) {
				this.previous.next = this.next;
			}
			else {
				list.first = this.next;
			}
			if (this.next != null) {
				this.next.previous = this.previous;
			}
			else {
				list.last = this.previous;
			}
			list.size--;
			this.list = null;
			this.previous = null;
			this.next = null;
		}

	}

}
