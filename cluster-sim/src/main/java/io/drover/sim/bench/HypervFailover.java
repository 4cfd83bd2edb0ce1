package io.drover.sim.bench;

import io.drover.sim.bench.HypervBenchCluster.Setup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import tools.jackson.databind.node.ObjectNode;

/** Measures the loss of an emulated Hyper-V host. Each trial has a new cluster, because it leaves the VMs elsewhere. */
record HypervFailover(Setup setup, PrintWriter out, RawFile figures) {
    void measure(Path folder, int runs) throws IOException, InterruptedException {
        out.printf(
                "%d emulated Hyper-V hosts that take %d ms for a call, %d VMs on one of them%n",
                HypervBenchCluster.NODES.size(), setup.delay().toMillis(), setup.vms());
        out.flush();
        for (int run = 0; run < runs; run++) {
            try (HypervBenchCluster cluster = HypervBenchCluster.up(setup, folder.resolve("run" + run))) {
                HypervFailoverTrial trial = HypervFailoverTrial.run(setup, cluster);
                trial.requireComplete();
                out.printf("the host loses its power, run %d%n", run + 1);
                trial.print(out);
                out.flush();
                figures.write(trial.addTo(line("hyperv-takeover").put("run", run)));
            }
        }
        for (PauseTrial.Outage outage : PauseTrial.Outage.values()) {
            try (HypervBenchCluster cluster = HypervBenchCluster.up(setup, folder.resolve(outage.name()))) {
                PauseTrial trial = PauseTrial.run(setup, cluster, outage);
                trial.print(out);
                out.flush();
                figures.write(trial.addTo(line("hyperv-pause")));
            }
        }
    }

    private ObjectNode line(String what) {
        return figures.line(what)
                .put("vms", setup.vms())
                .put("delay_ms", setup.delay().toMillis());
    }
}
