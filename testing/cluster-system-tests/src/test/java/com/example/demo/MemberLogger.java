package com.example.demo;

import io.clusterboot.MemberEvent;
import org.slf4j.LoggerFactory;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class MemberLogger {

	@EventListener
	void onMember(MemberEvent event) {
		LoggerFactory.getLogger("demo").info("{} is now {}", event.member().address(), event.status());
	}

}
