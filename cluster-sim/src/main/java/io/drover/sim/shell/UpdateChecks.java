package io.drover.sim.shell;

import io.drover.engine.update.StepResult;
import io.drover.engine.update.UpdateOutput;
import io.drover.model.NodeId;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.TestStart;
import io.drover.node.port.Loop;
import io.drover.sim.world.BadPatches;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** What the hosts' check commands and test VMs answer. Outlasts agents and reboots. */
public final class UpdateChecks {
    private static final Duration CHECK = Duration.ofSeconds(1);
    private static final Duration TEST_VM = Duration.ofSeconds(2);

    /** What a host's check command does. */
    public enum Finding {
        /** It lists an update until that is installed. */
        SOME(0, "Pending: KB1", "Pending updates: 1"),
        /** It lists the update also after its installation, as when Windows has taken it back. */
        AGAIN(0, "Pending: KB1", "Pending updates: 1"),
        NONE(0, "Pending updates: 0"),
        /** It fails after it has printed that nothing is pending. */
        ERROR(1, "Pending updates: 0"),
        /** It never ends. */
        HANGS(0),
        REFUSED(1, "Refused: its system has its own way to be updated");

        private final int code;
        private final String output;

        Finding(int code, String... lines) {
            this.code = code;
            this.output = String.join("\n", lines);
        }
    }

    private final SimCluster cluster;
    private final Map<NodeId, Finding> findings = new HashMap<>();
    private final Set<NodeId> updated = new HashSet<>();
    private final Set<NodeId> withoutTestVm = new HashSet<>();

    UpdateChecks(SimCluster cluster) {
        this.cluster = cluster;
    }

    public void setFinding(NodeId host, Finding finding) {
        findings.put(host, finding);
    }

    /** Notes that a host has installed the update. */
    void installed(NodeId host) {
        updated.add(host);
    }

    /** Offers these hosts the update anew. */
    void offer(Collection<NodeId> hosts) {
        updated.removeAll(hosts);
    }

    /** Makes every test VM fail on a host, as an unusable default folder would. Its own VMs are not affected. */
    public void breakTestVm(NodeId host) {
        withoutTestVm.add(host);
    }

    /** Returns whether a test VM can show anything about the host. */
    public boolean hasTestVm(NodeId host) {
        return !withoutTestVm.contains(host);
    }

    CompletionStage<PendingUpdates> check(NodeId host, Loop loop) {
        CompletableFuture<PendingUpdates> answer = new CompletableFuture<>();
        Finding set = findings.getOrDefault(host, Finding.SOME);
        Finding finding = set == Finding.SOME && updated.contains(host) ? Finding.NONE : set;
        if (finding != Finding.HANGS) {
            loop.after(
                    CHECK,
                    () -> answer.complete(UpdateOutput.pending(
                            StepResult.Exited.with(finding.code),
                            finding.output.lines().toList(),
                            loop.instant())));
        }
        return answer;
    }

    CompletionStage<TestStart> startTestVm(NodeId host, Loop loop) {
        CompletableFuture<TestStart> answer = new CompletableFuture<>();
        cluster.disturb();
        loop.after(TEST_VM, () -> {
            cluster.disturb();
            boolean starts = hasTestVm(host) && !cluster.world().patches().has(host, BadPatches.Effect.NO_START);
            cluster.world().journal().note(host + (starts ? " starts a test VM" : " fails to start a test VM"));
            answer.complete(starts ? TestStart.STARTED : TestStart.failed("the VM failed to start"));
        });
        return answer;
    }
}
