package com.example.shop;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Sends each mailing once, by ShedLock's {@code lockAtLeastFor}. */
@RestController
class MailingController {

	private static final Duration AT_LEAST = Duration.ofDays(30_000);

	private final LockProvider locks;

	MailingController(LockProvider locks) {
		this.locks = locks;
	}

	/** Returns whether this request has sent the mailing. */
	@PostMapping("/mailings/{name}")
	boolean send(@PathVariable String name) {
		Optional<SimpleLock> lock = this.locks.lock(new LockConfiguration(Instant.now(), name, AT_LEAST, AT_LEAST));
		lock.ifPresent(SimpleLock::unlock);
		return lock.isPresent();
	}

}
