package com.example.shop;

import java.util.List;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

class ShopListenerTests {

	private final ShopApplication listener = new ShopApplication();

	@Test
	void logsTheMember() {
		Logger logger = (Logger) LoggerFactory.getLogger(ShopApplication.class);
		ListAppender<ILoggingEvent> lines = new ListAppender<>();
		lines.start();
		logger.setLevel(Level.INFO);
		logger.addAppender(lines);
		NodeId id = new NodeId(new NodeAddress("10.0.0.5", 7946), 1);
		Member member = Member.builder(id).status(MemberStatus.UP).build();
		ClusterState state = ClusterState.builder("shop", id).members(List.of(member)).build();
		this.listener.onMember(new MemberUpEvent(member, MemberStatus.JOINING, state));
		logger.detachAppender(lines);
		assertThat(lines.list).extracting(ILoggingEvent::getFormattedMessage).containsExactly("10.0.0.5:7946 is UP");
	}

}
