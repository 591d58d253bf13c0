package com.example.catalog;

import java.util.Set;

import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class BlockedUsers {

	private final JdbcClient jdbc;

	private final ApplicationEventPublisher events;

	private volatile Set<String> names = Set.of();

	BlockedUsers(JdbcClient jdbc, ApplicationEventPublisher events) {
		this.jdbc = jdbc;
		this.events = events;
	}

	boolean contains(String name) {
		return this.names.contains(name);
	}

	void block(String name) {
		this.jdbc.sql("insert into blocked_user (name) values (?)").param(name).update();
		this.events.publishEvent(new UserBlocked(name));
	}

	@EventListener({ ApplicationReadyEvent.class, UserBlocked.class, TopicGapEvent.class })
	synchronized void reload() {
		this.names = this.jdbc.sql("select name from blocked_user").query(String.class).set();
	}

	@ClusterWide
	record UserBlocked(String name) {
	}

}
