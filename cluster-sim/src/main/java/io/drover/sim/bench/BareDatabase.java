package io.drover.sim.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.lab.DatabaseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The baseline for clients: the machine of a laboratory's guest with another disk, moved between the same hosts with QMP
 * alone. Its target runs as soon as it has everything, which is the fastest way and could leave it running twice.
 */
final class BareDatabase implements AutoCloseable {
    /** Its number in the guests' network. */
    static final int NUMBER = 11;

    private static final String TAP = "bare0";
    private static final long NO_LIMIT = 1L << 40;

    private final DatabaseLab lab;
    private final Path folder;
    private final List<String> arguments;
    private final List<Instance> instances = new ArrayList<>();

    /** One QEMU process. */
    private record Instance(String node, Qmp qmp, ProcessHandle process) {}

    private BareDatabase(DatabaseLab lab, Path folder, List<String> arguments) {
        this.lab = lab;
        this.folder = folder;
        this.arguments = arguments;
    }

    /** Starts the guest on {@code node1}, where the laboratory's own must not have moved yet. */
    static BareDatabase start(DatabaseLab lab, Path folder) throws IOException, InterruptedException {
        String disk = lab.buildGuest(folder, NUMBER).toString();
        Path model = lab.folder("node1");
        String pid = Files.readString(model.resolve("pid")).strip();
        String line = Files.readString(Path.of("/proc", pid, "cmdline"))
                .replace(lab.awaitRunning().getSpec().getDisks(0).getPath(), disk)
                .replace(model.toString(), "FOLDER")
                .replaceAll("ifname=[^,]*", "ifname=" + TAP)
                .replaceAll("mac=[0-9a-f:]*", "mac=52:54:00:00:00:11");
        lab.cluster().nodes().forEach(node -> lab.addTap(node, TAP));
        BareDatabase guest = new BareDatabase(
                lab, folder, Pattern.compile("\0").splitAsStream(line).toList());
        guest.launch("node1", List.of());
        return guest;
    }

    /** Moves the guest to the next node, and returns the blackout that QEMU reports, in milliseconds. */
    double move(Duration downtimeLimit) throws IOException, InterruptedException {
        Instance source = instances.get(0);
        String node = lab.after(source.node);
        Instance target = launch(node, List.of("-incoming", "tcp:" + lab.address(node) + ":0"));
        String port = target.qmp
                .ask("query-migrate")
                .path("socket-address")
                .path(0)
                .path("port")
                .asText();
        source.qmp.ask(
                "migrate-set-parameters",
                Qmp.arguments().put("max-bandwidth", NO_LIMIT).put("downtime-limit", downtimeLimit.toMillis()));
        source.qmp.ask("migrate", Qmp.arguments().put("uri", "tcp:" + lab.address(node) + ":" + port));
        target.qmp.await(event -> event.path("event").asText().equals("RESUME"));
        JsonNode figures = source.qmp.ask("query-migrate");
        while (figures.path("total-time").asLong() == 0 || !figures.has("downtime")) {
            figures = source.qmp.ask("query-migrate");
        }
        source.qmp.ask("quit");
        source.qmp.awaitEnd();
        source.qmp.close();
        instances.remove(source);
        return figures.path("downtime").asDouble();
    }

    @CanIgnoreReturnValue
    private Instance launch(String node, List<String> more) throws IOException, InterruptedException {
        Path own = Files.createDirectories(folder.resolve(node));
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", lab.namespace(node)));
        arguments.forEach(argument -> command.add(argument.replace("FOLDER", own.toString())));
        command.addAll(more);
        Path said = own.resolve("start.log");
        if (new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(said.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IOException("QEMU does not start: " + Files.readString(said));
        }
        ProcessHandle process = ProcessHandle.of(
                        Long.parseLong(Files.readString(own.resolve("pid")).strip()))
                .orElseThrow(() -> new IOException("QEMU ended at once: see " + said));
        Instance instance = new Instance(node, new Qmp(own.resolve("qmp")), process);
        instances.add(instance);
        return instance;
    }

    @Override
    public void close() {
        instances.forEach(instance -> instance.process.destroyForcibly());
    }
}
