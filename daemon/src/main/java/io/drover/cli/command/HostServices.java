package io.drover.cli.command;

import io.drover.cli.output.Inspected;
import io.drover.model.inspection.Acceptances;
import io.drover.proto.v1.HostRequest;
import io.drover.proto.v1.HostStates;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.SmokeTestRequest;
import io.drover.proto.v1.SmokeTestResult;
import io.drover.proto.v1.SmokeTestStep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Direct operations on Hyper-V hosts. Loaded through {@link java.util.ServiceLoader}, like {@link Services}. All
 * methods throw {@link IllegalArgumentException}, with the reason, if a configuration, address or desired setting is
 * invalid. An unresponsive host is reported in the result.
 */
public interface HostServices {
    /** Returns the hosts' migration settings and how they differ from the desired ones. */
    HostStates settings(HostRequest request);

    /** Applies the desired settings to each host in turn and reads them back. */
    HostStates setUp(HostRequest request);

    /** Finds what would block migrations between the hosts. */
    HostVerification verify(HostRequest request);

    /**
     * Sends a host every query that an agent uses and records the answers.
     *
     * @param login applies unless the request names a configuration
     * @param progress receives each finished step
     * @throws IOException if the records cannot be written
     */
    SmokeTestResult smokeTest(SmokeTestRequest request, HostLogin login, Consumer<SmokeTestStep> progress)
            throws IOException;

    /**
     * Reads hosts, the other nodes of their Windows clusters and the partners of their replicas, and judges them.
     *
     * @throws IOException if the recording cannot be written
     */
    Inspected inspect(InspectionRequest request, Acceptances acceptances, InspectionRequest.Progress progress)
            throws IOException;

    /**
     * Judges the hosts of a recording.
     *
     * @throws IOException if the file cannot be read, or is no recording of an inspection
     */
    Inspected replay(Path recording, Acceptances acceptances) throws IOException;

    /** The parts of the self-test, in the order in which Test-DroverHost.ps1 runs them. */
    enum SelfTestPart {
        CONFIGURE,
        HOST,
        AGENT,
        CLEANUP,
        REPORT
    }

    /**
     * Runs one part of the self-test. Returns whether it finished or, for the report, whether the test passed.
     *
     * @param config the file of the self-test's own agent; that of any other cluster is refused
     * @param lines receives the text for the console
     * @throws IOException if the results cannot be read or written
     */
    boolean selfTest(SelfTestPart part, Path config, Path outputFolder, Consumer<String> lines) throws IOException;

    /**
     * Returns the PowerShell script that a domain administrator runs to allow migration between the hosts.
     *
     * @param hosts their full names, optionally with ports
     */
    String delegationScript(List<String> hosts, List<String> fileServers);
}
