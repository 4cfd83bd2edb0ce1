import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import io.drover.hyperv.guests.WorkerProcess;
import io.drover.hyperv.testfailover.LocalMachine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The processes and services of the emulated host hv1, for Run-SelfTest.ps1. As a program, it keeps a process named
 * vmwp.exe for each VM in memory, and crashes the VM when somebody terminates that process.
 */
public final class EmulatedMachine implements LocalMachine {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Takes the path of a copy of cat named vmwp.exe. */
    public static void main(String[] args) throws Exception {
        Path program = Path.of(args[0]);
        Map<String, Process> workers = new HashMap<>();
        while (true) {
            Map<String, Process> unneeded = new HashMap<>(workers);
            for (JsonNode vm : JSON.readTree(control("GET", "vms")).elements().next()) {
                String guid = vm.path("Id").asString();
                if (vm.path("State").asString().matches("(?i)(off|saved).*")) {
                    continue;
                } else if (!workers.containsKey(guid)) {
                    // The GUID has to be the first argument. After that empty file, cat waits for its input.
                    Files.writeString(program.resolveSibling(guid), "");
                    workers.put(
                            guid,
                            new ProcessBuilder(args[0], guid, "-")
                                    .directory(program.getParent().toFile())
                                    .start());
                } else if (workers.get(guid).isAlive()) {
                    unneeded.remove(guid);
                } else {
                    control("POST", "vm/crash?vm=" + vm.path("Name").asString());
                }
            }
            unneeded.keySet().forEach(guid -> workers.remove(guid).destroy());
            // The emulator does not announce state changes, so this polls.
            Thread.sleep(50);
        }
    }

    private static byte[] control(String method, String path) {
        try {
            JsonNode hosts =
                    JSON.readTree(Path.of(System.getenv("EMULATED_HOSTS")).toFile());
            URI address = URI.create(hosts.path("control").asString() + path);
            HttpURLConnection request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
            request.setRequestMethod(method);
            return request.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean hasWorker(String guid) {
        return !WorkerProcess.survey().processIdsOf(guid).isEmpty();
    }

    @Override
    public boolean endWorker(String guid) {
        return WorkerProcess.end(guid);
    }

    @Override
    public void setAgentFrozen(boolean isFrozen) {
        Path file = Path.of(System.getenv("ProgramData"), "agent.pid");
        try {
            if (Files.exists(file)) {
                String command = "kill -s " + (isFrozen ? "STOP " : "CONT ") + Files.readString(file);
                new ProcessBuilder("sh", "-c", command).start().onExit().join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void setWinRmRunning(boolean isRunning) {
        control("POST", "host/setup?host=hv1&listener=" + isRunning);
    }
}
