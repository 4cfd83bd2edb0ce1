package io.drover.hyperv.testfailover;

import io.drover.hyperv.failover.TestedAbility;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One of the two hosts of a test failover. Methods block, and throw {@link TestFailoverFailure}. */
public interface TestFailoverHost {
    /**
     * What a host brings to a test failover.
     *
     * @param build its version of Windows
     * @param guardians those whose private keys it has
     * @param known what earlier test failovers have shown with the folder's share
     * @param handleObstacle why it cannot close handles on that share over SMB; empty if it can
     */
    record Readiness(String folder, String build, List<String> guardians, TestedAbility known, String handleObstacle) {}

    /**
     * The answer to an act.
     *
     * @param vm as it is afterwards
     * @param text see {@link ScratchAct}
     * @param took without the way to the agent and back
     */
    record Answer(Scratch vm, String text, Duration took) {}

    /**
     * What a failover has to keep. The lists are sorted.
     *
     * @param disks the paths that are attached, in lower case
     * @param diskFiles the names of all files of its disk
     * @param guardians those that open its TPM; empty if it has none
     * @param checkpoints their identifiers
     */
    record Portrait(
            List<String> disks,
            List<String> diskFiles,
            List<String> guardians,
            List<String> checkpoints,
            int referencePoints) {}

    /** Returns the name of its node. */
    String name();

    /**
     * Refuses if the host cannot take part. Changes nothing.
     *
     * @param folder empty to have the host choose one
     */
    Readiness examine(String folder, boolean restartsService);

    /** Notes a test failover durably, and makes its own folder inside this one. */
    void begin(String tag, String folder);

    Answer act(ScratchAct act, Scratch vm, String argument);

    /**
     * Times parallel reads and a pause of running scratch VMs, and resumes them.
     *
     * @param vms at least one
     */
    PauseTimes timePause(List<Scratch> vms);

    Portrait describe(Scratch vm);

    /** Returns a hash of each file of a VM's disk, by name. The VM must be off. */
    Map<String, String> digests(Scratch vm);

    /** Keeps a result and clears a test failover away. If that fails, the host goes on trying. */
    void end(String tag, Optional<HostResult> result);
}
