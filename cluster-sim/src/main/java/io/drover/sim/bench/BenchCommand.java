package io.drover.sim.bench;

import picocli.CommandLine.Command;

/** {@code drover-sim bench}. */
@Command(
        name = "bench",
        description = "Measures Drover. Starts what it needs in a temporary folder and ends it afterwards.",
        mixinStandardHelpOptions = true,
        subcommands = {
            FailoverBench.class,
            SimulatedFailoverBench.class,
            AnswersBench.class,
            AgentBench.class,
            InspectBench.class,
            YearBench.class,
            ScaleBench.class,
            PlanBench.class
        },
        synopsisSubcommandLabel = "NAME")
public final class BenchCommand {

    /** Called by picocli. */
    public BenchCommand() {}
}
