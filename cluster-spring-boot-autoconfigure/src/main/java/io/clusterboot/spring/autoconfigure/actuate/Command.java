package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;
import java.util.stream.Stream;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/**
 * A change that an operator can request from the {@link ClusterEndpoint}. To offer
 * another one over HTTP, JMX and the cluster port, add a constant. The compiler then
 * demands its case in the endpoint.
 */
sealed interface Command {

	/** Returns the name in requests. Tools rely on it, so it must not change. */
	String operation();

	private static <C extends Command> C parse(C[] commands, String operation, String hint) {
		for (C command : commands) {
			if (command.operation().equals(operation)) {
				return command;
			}
		}
		List<String> names = Stream.of(commands).map((command) -> "'" + command.operation() + "'").toList();
		int last = names.size() - 1;
		throw new InvalidEndpointRequestException("Unknown operation '" + operation + "'",
				"The operation must be " + String.join(", ", names.subList(0, last)) + " or " + names.get(last) + hint);
	}

	/** A command for the member whose address is the path of the request. */
	enum ForMember implements Command {

		DRAIN("drain"), LEAVE("leave"), DOWN("down"), ACTIVATE("activate"), STANDBY("standby");

		private final String operation;

		ForMember(String operation) {
			this.operation = operation;
		}

		static ForMember parse(String operation) {
			return Command.parse(values(), operation, "");
		}

		@Override
		public String operation() {
			return this.operation;
		}

	}

	/** A command without a path. */
	enum ForCluster implements Command {

		TAKE_OVER("take-over"), MOVE("move"), RUN("run"), PAUSE("pause"), RESUME("resume");

		private final String operation;

		ForCluster(String operation) {
			this.operation = operation;
		}

		static ForCluster parse(String operation) {
			return Command.parse(values(), operation,
					"; 'leave' and 'down' require the address of a member in the path");
		}

		@Override
		public String operation() {
			return this.operation;
		}

	}

}
