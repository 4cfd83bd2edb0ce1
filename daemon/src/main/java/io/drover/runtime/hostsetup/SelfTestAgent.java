package io.drover.runtime.hostsetup;

import io.drover.cli.Drover;
import io.drover.client.AgentList;
import io.drover.config.ConfigFile;
import io.drover.disk.BootMark;
import io.drover.disk.DeadlineFile;
import io.drover.disk.WatchdogMemory;
import io.drover.engine.watchdog.Deadlines;
import io.drover.hyperv.testfailover.AgentUnderTest;
import io.drover.hyperv.testfailover.TestFailoverFailure;
import io.drover.node.watchdog.WatchdogPage;
import io.drover.runtime.host.HostTime;
import io.drover.runtime.watchdog.WatchdogProcess;
import io.drover.shell.Surroundings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Operates the self-test's cluster through the ordinary commands. They get a home folder of their own and no environment,
 * so that they can neither reach another cluster nor change the user's client file.
 */
record SelfTestAgent(Path configFile) implements AgentUnderTest {
    private static final Logger LOG = LoggerFactory.getLogger(SelfTestAgent.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Output(int exitCode, String data, String notes) {}

    void createCluster() {
        create("--no-start");
    }

    /** On a host that is set up, this only waits until the node is up. */
    private void create(String option) {
        require(run(
                Map.of(),
                "cluster",
                "create",
                HostSelfTest.CLUSTER,
                "--node=self-test",
                "--address=127.0.0.1",
                "--hypervisor=hyperv",
                "--config=" + configFile,
                "--data=" + configFile.resolveSibling("data"),
                option));
    }

    @Override
    public void protect(String guid) {
        create("--start-timeout=2m");
        require(ask("vm", "add", guid, "--protection=highly-available"));
    }

    @Override
    public boolean runsVm() {
        try {
            JsonNode status = JSON.readTree(ask("status", "--output=json").data());
            return status.at("/nodes/0/state").asString("").equals("Up")
                    && status.at("/vms/0/state").asString("").equals("Running");
        } catch (JacksonException e) {
            throw TestFailoverFailure.hindered("the cluster's status cannot be read: " + e.getMessage());
        }
    }

    @Override
    public void releaseVms() {
        Output output = ask("vm", "remove", "*");
        LOG.debug("vm remove exited with {}: {}", output.exitCode(), output.notes());
    }

    @Override
    public WatchdogTimes fixWatchdogTimes() {
        try {
            Path folder = WatchdogProcess.folder(ConfigFile.read(configFile).dataDirectory());
            WatchdogPage page =
                    DeadlineFile.existing(WatchdogMemory.find(folder).deadlines(), BootMark.ofKernel());
            page.standIn().forbid();
            Deadlines deadlines = page.read().orElseThrow(() -> new IOException("the agent has published none"));
            long nanos = new HostTime().getAsLong();
            Instant now = InstantSource.system().instant();
            return new WatchdogTimes(
                    now.plusNanos(deadlines.holdAt() - nanos),
                    now.plusNanos(deadlines.killAt() - nanos).plus(page.killTime()));
        } catch (IOException e) {
            throw TestFailoverFailure.hindered("the watchdog process's deadlines cannot be read: " + e.getMessage());
        }
    }

    private static void require(Output output) {
        if (output.exitCode() != 0) {
            throw TestFailoverFailure.hindered((output.data() + output.notes()).strip());
        }
    }

    private Path home() {
        return configFile.resolveSibling("self-test");
    }

    /** Names the client file, because without one a command would try the default ports. */
    private Output ask(String... arguments) {
        return run(
                Map.of(
                        AgentList.FILE_VARIABLE,
                        home().resolve(".drover").resolve(AgentList.OWN_FILE).toString()),
                arguments);
    }

    private Output run(Map<String, String> environment, String... arguments) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        ByteArrayOutputStream notes = new ByteArrayOutputStream();
        int exitCode = Drover.run(
                new Surroundings(
                        environment,
                        home(),
                        HostSelfTest.CLUSTER,
                        new PrintStream(data, true, StandardCharsets.UTF_8),
                        new PrintStream(notes, true, StandardCharsets.UTF_8),
                        Optional::empty,
                        false,
                        false,
                        InstantSource.system(),
                        ZoneOffset.UTC),
                Stream.concat(Stream.of(arguments), Stream.of("--yes")).toArray(String[]::new));
        return new Output(exitCode, data.toString(StandardCharsets.UTF_8), notes.toString(StandardCharsets.UTF_8));
    }
}
