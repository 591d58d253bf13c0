package io.clusterboot.simulator.cli;

import java.io.PrintWriter;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.simulator.schedule.InvalidScheduleException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Runs whole clusters of the real protocol under virtual time.
 */
@Command(name = "cluster-simulator", description = "Runs whole clusters of the real protocol under virtual time.",
		mixinStandardHelpOptions = true, subcommands = { ListCommand.class, RunCommand.class },
		synopsisSubcommandLabel = "(list | run)",
		footer = { "", "Exit code: 0 if all runs passed, 1 if a run failed, 2 for invalid usage." })
public final class SimulatorMain {

	SimulatorMain() {
	}

	/**
	 * Runs the command line and exits with 0 if all runs passed, 1 if an invariant or an
	 * expectation was violated, or 2 for invalid usage.
	 * @param args the arguments
	 */
	public static void main(String[] args) {
		System.exit(run(new PrintWriter(System.out, true), new PrintWriter(System.err, true), args));
	}

	static int run(PrintWriter out, PrintWriter err, String... args) {
		CommandLine line = new CommandLine(new SimulatorMain()).setOut(out).setErr(err);
		line.setParameterExceptionHandler(
				(ex, arguments) -> usageError(ex.getCommandLine(), String.valueOf(ex.getMessage())));
		line.setExecutionExceptionHandler((ex, command, result) -> {
			if (ex instanceof InvalidScheduleException || ex instanceof InvalidSettingException) {
				return usageError(command, String.valueOf(ex.getMessage()));
			}
			throw ex;
		});
		if (args.length == 0) {
			line.usage(err);
			return CommandLine.ExitCode.USAGE;
		}
		return line.execute(args);
	}

	private static int usageError(CommandLine command, String message) {
		command.getErr().println(message);
		command.getErr().println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
		return CommandLine.ExitCode.USAGE;
	}

}
