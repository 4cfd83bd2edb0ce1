package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.Replication;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EmulatedReplication;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.ReplicaServer;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two hosts whose time stands still unless a test lets it pass, each with an adapter that can be restarted. */
abstract class PlannedFailoverFixture {
    static final String REQUEST = "RequestReplicationStateChangeEx";
    static final String REVERSE = "ReverseReplicationRelationship";

    final List<Grounds> announced = new CopyOnWriteArrayList<>();

    TwoHosts site;
    Side one;
    Side two;
    boolean expectsLoss;

    /** A host with its agent. */
    final class Side {
        final EmulatedHost host;
        HookedSession session;
        HypervHypervisor adapter;

        Side(String name) {
            host = site.hosts.host(name);
            session = site.session(name);
            adapter = site.over(session, name);
        }

        void restartAgent() {
            adapter.close();
            session = site.session(host.hostName());
            adapter = site.over(session, host.hostName());
        }

        HostPlannedFailovers calls() {
            return adapter.plannedFailovers().orElseThrow();
        }

        EmulatedReplication replication() {
            return new EmulatedReplication(host, host.vm(GUID).orElseThrow());
        }

        /** Returns how many of the guest's writes are not on this copy's disk. */
        long lacking() {
            return site.hosts.site().ledger().lacking(host, host.vm(GUID).orElseThrow());
        }

        GuestStatus polled() {
            return EstateFixture.polled(adapter);
        }

        Replication surveyed() {
            return Objects.requireNonNull(EstateFixture.management(adapter)
                    .survey(false)
                    .abilities()
                    .replications()
                    .get(GUID));
        }

        void set(Misbehaviour which, boolean isOn) {
            site.hosts.misbehave(host.hostName(), which, isOn);
        }

        /** Makes a call in which a method takes effect, but is not answered. */
        void loseAnswer(String method, Runnable call) {
            site.during(session, host.hostName(), Misbehaviour.ANSWERS_LOST, method);
            assertFails(HypervisorException.Kind.UNREACHABLE, "cannot", call);
        }
    }

    @BeforeEach
    void startHosts(@TempDir Path folder) throws IOException {
        site = new TwoHosts(folder, EmulatedHostsSettings.usual(folder).of(2, 0).manual());
        one = new Side("HV1");
        two = new Side("HV2");
    }

    @AfterEach
    void nothingIsLost() {
        List<String> losses = site.hosts.losses();
        one.adapter.close();
        two.adapter.close();
        site.close();
        assertThat(losses.isEmpty()).as(losses.toString()).isNotEqualTo(expectsLoss);
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    /** Runs a VM on HV1, with writes that its replica on HV2 lacks. */
    void replicate(ReplicaServer.Accepts authentication) {
        one.host.replicaServer().accept(authentication);
        two.host.replicaServer().accept(authentication);
        Vm primary = site.runningVmIn("D:\\vms");
        one.replication().setInterval(Duration.ofSeconds(30));
        new OtherHands(one.host, primary).copyTo(two.host, OtherHands.Copy.REPLICA, "D:\\replica");
        pass(2);
    }

    /** Returns the mode and state of both copies. */
    String pair() {
        return one.replication().modeAndState() + " " + two.replication().modeAndState();
    }

    void pass(int seconds) {
        site.hosts.advance(Duration.ofSeconds(seconds));
    }

    void whileTimePasses(Runnable call) {
        site.whileTimePasses(call);
    }

    static void assertFails(HypervisorException.Kind kind, String text, Runnable call) {
        ReplicaFixture.assertFails(kind, text, call);
    }

    void start(Side side) {
        whileTimePasses(() -> side.adapter.start(TwoHosts.spec()));
        pass(2);
    }

    void turnOff(Side side) {
        whileTimePasses(() -> side.adapter.turnOff(TwoHosts.VM, () -> true));
    }

    void prepare(Side side, long attempt) {
        assertThat(side.calls().prepareFailover(GUID, attempt)).isLessThan(100);
        pass(3);
        assertThat(side.calls().prepareFailover(GUID, attempt)).isEqualTo(100);
    }

    void failOver(Side side) {
        whileTimePasses(() -> side.adapter.replicas().orElseThrow().failOver(GUID));
    }

    void reverse(Side side) {
        side.calls().reverse(GUID, (act, grounds) -> announced.add(grounds));
    }
}
