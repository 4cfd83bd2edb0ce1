package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.failover.FailoverParts;
import io.drover.hypervisor.HostReplicas;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Mounts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A VM on HV1's own disk with a replica on HV2, and an adapter for HV2 that can be restarted. */
abstract class ReplicaFixture {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final int ALWAYS = 4;

    @TempDir
    Path folder;

    TwoHosts site;
    EmulatedHost hv1;
    EmulatedHost hv2;
    Vm copy;
    EmulatedReplication replica;
    HookedSession session;
    HypervHypervisor adapter;
    HostReplicas replicas;

    /** The hosts' time stands still outside {@link #whileTimePasses}, so a job runs for as long as a test needs. */
    @BeforeEach
    void replicate() throws IOException {
        site = new TwoHosts(folder, EmulatedHostsSettings.usual(folder).of(2, 0).manual());
        hv1 = site.hosts.host("HV1");
        hv2 = site.hosts.host("HV2");
        Vm primary = site.runningVmIn("D:\\vms");
        new WindowsSetup(hv1).change(TwoHosts.GUID, Optional.of((long) ALWAYS), Optional.empty(), Optional.empty());
        new EmulatedReplication(hv1, primary).setInterval(Duration.ofSeconds(30));
        copy = new OtherHands(hv1, primary).copyTo(hv2, OtherHands.Copy.REPLICA, "D:\\replica");
        replica = new EmulatedReplication(hv2, copy);
        startAgent();
    }

    @AfterEach
    void nothingIsLost() {
        List<String> losses = site.hosts.losses();
        adapter.close();
        site.close();
        assertThat(losses).isEmpty();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    private void startAgent() {
        session = site.session("HV2");
        FailoverParts usual = FailoverParts.of(Mounts.NONE, Optional.of(folder));
        FailoverParts parts = new FailoverParts(
                usual.mounts(),
                usual.files(),
                usual.known(),
                usual.tested(),
                site.hosts::now,
                site.hosts.timer(),
                usual.dataFolder());
        adapter = Emulated.adapter(session, "HV2", parts);
        replicas = adapter.replicas().orElseThrow();
    }

    void restartAgent() {
        adapter.close();
        startAgent();
    }

    /** Makes a call that waits for the host. */
    void whileTimePasses(Runnable call) {
        site.whileTimePasses(call);
    }

    static void assertFails(HypervisorException.Kind kind, String text, Runnable call) {
        assertThatThrownBy(call::run)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        failure -> assertThat(failure.kind()).isEqualTo(kind));
    }

    /** Makes a call in which a method takes effect, but is not answered. */
    void loseAnswer(String method, Runnable call) {
        site.during(session, "HV2", Misbehaviour.ANSWERS_LOST, method);
        assertFails(HypervisorException.Kind.UNREACHABLE, "cannot", call);
    }
}
