package io.drover.sim.bench;

import io.drover.sim.lab.DroverProgram;
import io.drover.sim.lab.Waits;
import io.drover.tls.AccessRole;
import io.drover.tls.TlsKeys;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Times the answers of one running cluster through each interface. VM and NODE in a question stand for real names. */
final class AnswersTrial {
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final int WITHOUT_QUORUM = 4;

    private static final List<String> COMMANDS = List.of(
            "status",
            "status -o json",
            "node list",
            "node show NODE",
            "vm list",
            "vm show VM",
            "vm explain VM",
            "validate",
            "capacity",
            "op list",
            "events",
            "incident",
            "uptime --csv",
            "uptime VM",
            "node drain NODE --dry-run",
            "vm migrate VM --dry-run",
            "balance --dry-run");

    private static final List<String> CALLS = List.of(
            "GetStatus {}",
            "ExplainVm {'vm':'VM'}",
            "GetCapacity {}",
            "ListEvents {}",
            "GetIncident {}",
            "GetAvailability {}",
            "GetAvailability {'vms':['VM']}",
            "DrainNode {'node':'NODE','context':{'dryRun':true}}",
            "GetBackup {}");

    /** Takes each figure as soon as it is measured. */
    interface Figures {
        void add(Way way, String question, double value) throws IOException;
    }

    /** An interface, or another kind of figure. */
    enum Way {
        COMMAND,
        /** A command that changes all VMs. */
        BULK,
        HTTP,
        WEB_UI,
        POWERSHELL,
        /** Not a time: the bytes that an open view receives in a second. */
        IDLE_BYTES,
        /** Not a time. */
        HEAP_MIB
    }

    private final ScaleCluster cluster;
    private final String node;
    private final String vm;
    private final Path folder;
    private final Figures figures;

    /** Takes the node that is asked, and the VM that is asked about. */
    AnswersTrial(ScaleCluster cluster, String node, String vm, Path folder, Figures figures) {
        this.cluster = cluster;
        this.node = node;
        this.vm = vm;
        this.folder = folder;
        this.figures = figures;
    }

    void commands(int runs) throws IOException, InterruptedException {
        for (int run = 0; run < runs; run++) {
            for (String command : COMMANDS) {
                command(command, command, 0);
            }
            command("vm set VM", "vm set VM maxRestarts=" + (run + 4), 0);
            command("backup", "backup " + folder.resolve(run + ".backup"), 0);
        }
    }

    void calls(int runs) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(TlsKeys.ofClient(cluster.credentials(), InstantSource.system())
                        .context(AccessRole.AGENT))
                .build();
        // The first run opens the connection, and is not counted.
        for (int run = -1; run < runs; run++) {
            for (String call : CALLS) {
                String[] words = named(call).replace('\'', '"').split(" ", 2);
                HttpRequest request = HttpRequest.newBuilder(cluster.web(node).resolve("/api/v1/" + words[0]))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(words[1]))
                        .build();
                long begun = System.nanoTime();
                HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
                double millis = Waits.millisSince(begun);
                if (answer.statusCode() != 200) {
                    throw new IOException(call + ": " + answer.body());
                } else if (run >= 0) {
                    figures.add(Way.HTTP, words[0] + (call.contains("VM") ? " VM" : ""), millis);
                }
            }
        }
    }

    /** @param script {@code answers.js} */
    void views(Path script, int runs) throws IOException, InterruptedException {
        String link = output(cluster.drover(node, List.of("web-ui")), 0).get(0);
        script(new ProcessBuilder("node", script.toString(), link, node, vm, String.valueOf(runs)));
    }

    /**
     * @param script {@code Measure-Answers.ps1}
     * @param module that of the measured build
     */
    void cmdlets(Path script, Path module, int runs) throws IOException, InterruptedException {
        script(new ProcessBuilder(
                "pwsh",
                "-NoProfile",
                "-File",
                script.toString(),
                module.toString(),
                cluster.web(node).toString(),
                cluster.credentials().toString(),
                node,
                vm,
                String.valueOf(runs)));
    }

    /**
     * Changes all VMs, then removes them from the cluster, and restores them.
     *
     * @param limit after which a change is ended, and counts as infinitely slow
     */
    void bulkChanges(Duration limit) throws IOException, InterruptedException {
        Path backup = folder.resolve("all.backup");
        var _ = output(cluster.drover(node, List.of("backup", backup.toString())), 0);
        bulkChange("vm set '*'", List.of("vm", "set", "*", "maxRelocates=2"), limit);
        bulkChange("vm remove '*'", List.of("vm", "remove", "*", "--yes"), limit);
        bulkChange("restore", List.of("restore", backup.toString(), "--yes"), limit);
        figures.add(Way.HEAP_MIB, "an agent, with garbage", cluster.peakHeap());
    }

    private void bulkChange(String question, List<String> arguments, Duration limit)
            throws IOException, InterruptedException {
        Path log = folder.resolve("bulk.log");
        long begun = System.nanoTime();
        Process change = cluster.drover(node, arguments)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (!change.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            change.destroyForcibly().waitFor();
            figures.add(Way.BULK, question, Double.POSITIVE_INFINITY);
        } else if (change.exitValue() == 0) {
            figures.add(Way.BULK, question, Waits.millisSince(begun));
        } else {
            throw new IOException(question + " has ended with " + change.exitValue() + "; see " + log);
        }
    }

    /** Ends the other hosts. */
    void withoutQuorum(int runs) throws IOException, InterruptedException {
        for (String other : cluster.nodes()) {
            if (!other.equals(node)) {
                cluster.cutPower(other);
            }
        }
        try (Client client = cluster.client(node)) {
            Waits.until(
                    "the quorum is lost",
                    Duration.ofSeconds(1),
                    LIMIT,
                    () -> !client.status().getQuorate());
        }
        for (int run = 0; run < runs; run++) {
            command("status, without quorum", "status", WITHOUT_QUORUM);
        }
    }

    private void command(String question, String line, int exitCode) throws IOException, InterruptedException {
        ProcessBuilder command = cluster.drover(
                node, Stream.of(line.split(" ", -1)).map(this::named).toList());
        figures.add(Way.COMMAND, question, time(command, exitCode));
    }

    /** Returns the milliseconds from the start of a process to its end. */
    double time(ProcessBuilder command, int exitCode) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        run(command, exitCode);
        return Waits.millisSince(begun);
    }

    /** Reads lines of a way, a question and a figure, with tabs between them. */
    private void script(ProcessBuilder script) throws IOException, InterruptedException {
        for (String line : output(script, 0)) {
            String[] fields = line.split("\t", -1);
            figures.add(Way.valueOf(fields[0]), fields[1], Double.parseDouble(fields[2]));
        }
    }

    private List<String> output(ProcessBuilder process, int exitCode) throws IOException, InterruptedException {
        run(process, exitCode);
        return Files.readAllLines(folder.resolve("output"));
    }

    private void run(ProcessBuilder process, int exitCode) throws IOException, InterruptedException {
        DroverProgram.run(
                process.redirectOutput(folder.resolve("output").toFile()),
                folder.resolve("errors.log"),
                LIMIT,
                exitCode);
    }

    private String named(String question) {
        return question.replaceAll("\\bNODE\\b", node).replaceAll("\\bVM\\b", vm);
    }
}
