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
            MigrationBench.class,
            ClientBench.class,
            StatusBench.class,
            AnswersBench.class,
            AgentBench.class,
            HypervPollBench.class,
            InspectBench.class,
            SimBench.class,
            YearBench.class,
            ScaleBench.class,
            PageBench.class,
            DrainBench.class,
            PlanBench.class,
            ScheduleBench.class
        },
        synopsisSubcommandLabel = "NAME")
public final class BenchCommand {

    /** Called by picocli. */
    public BenchCommand() {}
}
