package io.drover.sim.bench;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.lab.DroverProgram;
import io.drover.sim.lab.EmulatorControl;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A sound, emulated Windows cluster with Storage Spaces Direct and without agents, for {@code drover inspect}. */
final class InspectedCluster implements AutoCloseable {
    private final Path folder;
    private final int nodes;
    private final int vms;
    private final EmulatorProcess emulated;
    private final JsonNode site;
    private final EmulatorControl control;

    InspectedCluster(Path folder, int nodes, int vms, int callMillis) throws IOException, InterruptedException {
        this.folder = folder;
        this.nodes = nodes;
        this.vms = vms;
        this.emulated = new EmulatorProcess(
                folder,
                "--hosts=" + nodes,
                "--vms=0",
                "--windows-cluster=" + vms,
                "--named",
                "--basic",
                "--call-ms=" + callMillis);
        this.site = emulated.addresses();
        this.control = new EmulatorControl(site);
        control.ask("POST", "cluster?version=s2d-2022");
    }

    /** Returns the emulator's processor time so far. */
    Duration processorTime() {
        return emulated.processorTime();
    }

    long calls() {
        return sumOfHosts("calls");
    }

    /** Returns the seconds that the providers of root/MSCluster have been busy, which no answer waits for. */
    double providerSeconds() {
        return sumOfHosts("cluster/provider-time") / 1000.0;
    }

    private long sumOfHosts(String report) {
        return control.ask("GET", report)
                .lines()
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    /** Returns the seconds of one run, which must have read everything. */
    double inspect(Path program) throws IOException, InterruptedException {
        Path report = folder.resolve("report.json");
        ProcessBuilder command = DroverProgram.of(program, folder)
                .drover(List.of(
                        "inspect",
                        site.at("/hosts/hv1").asString(""),
                        "--trusted-certificates=" + site.get("trust").asString(""),
                        "--user=" + EmulatedHosts.USER,
                        "--password-file=" + Files.writeString(folder.resolve("password"), EmulatedHosts.USER),
                        "--limit=5m",
                        "--output=json"))
                .redirectOutput(report.toFile());
        command.environment()
                .put(
                        "DROVER_JAVA_OPTS",
                        "-Djdk.net.hosts.file=" + site.get("names").asString("") + " -Xlog:gc:file="
                                + folder.resolve("gc.log"));
        long begun = System.nanoTime();
        DroverProgram.run(command, folder.resolve("inspect.log"), Duration.ofMinutes(6), 0);
        double seconds = Waits.millisSince(begun) / 1000.0;
        JsonNode found = new JsonMapper().readTree(report.toFile());
        if (found.get("hosts").size() != nodes
                || found.at("/windowsClusters/0/roles").size() != vms) {
            throw new IllegalStateException(report + " does not have " + nodes + " hosts and " + vms + " roles");
        }
        return seconds;
    }

    @Override
    public void close() throws IOException {
        emulated.close();
    }
}
