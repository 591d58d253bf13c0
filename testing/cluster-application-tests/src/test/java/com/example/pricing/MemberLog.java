package com.example.pricing;

import io.clusterboot.MemberEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class MemberLog {

	private static final Logger logger = LoggerFactory.getLogger(MemberLog.class);

	@EventListener
	void onMember(MemberEvent event) {
		logger.info("{} is {}. Pricing members: {}", event.member().address(), event.status(),
				event.state().upMembers("pricing").size());
	}

}
