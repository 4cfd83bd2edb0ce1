package io.drover.sim;

import io.drover.sim.bench.BenchCommand;
import io.drover.sim.client.ClientCommand;
import io.drover.sim.hyperv.HypervHostsCommand;
import io.drover.sim.lab.LabCommand;
import io.drover.sim.lab.ObserveCommand;
import io.drover.sim.lab.VerifyCommand;
import io.drover.sim.plan.PlanCommand;
import io.drover.sim.scenario.RunCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The drover-sim command. */
@Command(
        name = "drover-sim",
        description = "Simulates, observes, verifies and measures Drover.",
        mixinStandardHelpOptions = true,
        subcommands = {
            RunCommand.class,
            FuzzCommand.class,
            PlanCommand.class,
            ModelCommand.class,
            LabCommand.class,
            ObserveCommand.class,
            VerifyCommand.class,
            ClientCommand.class,
            BenchCommand.class,
            HypervHostsCommand.class
        },
        synopsisSubcommandLabel = "COMMAND")
public final class DroverSim {

    /** Called by picocli. */
    public DroverSim() {}

    /** Runs the command and exits with 0 on success, 1 on failure or 2 on a usage error. */
    public static void main(String[] arguments) {
        // Results quote the names in a scenario, which the C locale would turn into question marks.
        PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        // Reading the annotations of all commands takes longer than a plan.
        boolean isPlan = arguments.length > 0 && arguments[0].equals("plan");
        CommandLine line = isPlan
                ? configured(
                        new CommandLine(CommandLine.Model.CommandSpec.create().name("drover-sim"))
                                .addSubcommand(new PlanCommand()))
                : commandLine();
        System.exit(line.setOut(out).execute(arguments));
    }

    /** Returns the picocli command line. */
    public static CommandLine commandLine() {
        return configured(new CommandLine(new DroverSim()));
    }

    private static CommandLine configured(CommandLine line) {
        return line.setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("drover-sim: " + failure.getMessage());
                    return 1;
                });
    }
}
