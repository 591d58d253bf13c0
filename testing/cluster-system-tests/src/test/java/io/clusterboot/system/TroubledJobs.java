package io.clusterboot.system;

import java.util.concurrent.CountDownLatch;

import io.clusterboot.spring.OnOneMember;

import org.springframework.scheduling.annotation.Scheduled;

/** Jobs that need an operator, for a sample that runs in the process of a test. */
class TroubledJobs {

	/** The property that adds these jobs to an application. */
	static final String PROPERTY = "spring.main.sources=" + TroubledJobs.class.getName();

	static final String FAILING = "bill eu/1;%";

	private final CountDownLatch released = new CountDownLatch(1);

	@Scheduled(cron = "${troubled.failing:0 0 2 29 2 *}")
	@OnOneMember(FAILING)
	void fail() {
		throw new IllegalStateException("No login with password=s3cret\n\033[2J");
	}

	@Scheduled(cron = "${troubled.stuck:0 0 2 29 2 *}")
	@OnOneMember("stuck")
	void block() throws InterruptedException {
		this.released.await();
	}

	@Scheduled(cron = "0 0 2 29 2 *")
	@OnOneMember(value = "import", role = "imoprter")
	void lackAMember() {
		throw new AssertionError("No member has the role");
	}

	/** Lets the job "stuck" end. */
	void release() {
		this.released.countDown();
	}

}
