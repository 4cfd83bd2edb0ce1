package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.SendRecord;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.storage.Tick;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two emulated hosts and a VM to migrate. Checks after each test that the VM never ran twice. */
abstract class MisbehavingMovesFixture {
    static final Duration SOON = Duration.ofSeconds(30);
    static final SendOptions USUAL = new SendOptions(0, Duration.ofMillis(30), Duration.ofSeconds(50));

    @TempDir
    Path folder;

    TwoHosts site;
    HookedSession session;
    Hypervisor source;
    Hypervisor target;
    boolean isDoubleExpected;

    @BeforeEach
    void start() throws IOException {
        site = new TwoHosts(folder, EmulatedHostsSettings.usual(folder).of(3, 0).faster(10));
        site.hosts.network(8, 0);
        session = site.session("HV1");
        source = site.over(session, "HV1");
        target = site.two;
        site.runningVmIn(EmulatedHosts.SHARE + "\\web");
        await("that it executes").atMost(SOON).until(() -> site.ticks() > 0);
    }

    @AfterEach
    void nothingExecutedTwice() {
        source.close();
        site.close();
        if (!isDoubleExpected) {
            assertThat(site.hosts.truth().doubles()).isEmpty();
        }
    }

    LiveMigration.Incoming receive() {
        return target.migration().receive(spec());
    }

    SendRecord send(LiveMigration.Incoming incoming) {
        SendRecord told = new SendRecord();
        source.migration().send(VM, incoming.endpoint(), USUAL, told);
        return told;
    }

    static void awaitMoving(SendRecord told) {
        await("that it moves").atMost(SOON).until(() -> told.steps().size() > 1);
    }

    /** It goes on there and nowhere else, and was never started anew. */
    void executesOnlyOn(String host) {
        executesOnlyOn(host, 0);
    }

    void executesOnlyOn(String host, long restarts) {
        Tick last = lastTick();
        await("that it goes on at " + host)
                .atMost(SOON)
                .until(() -> lastTick().at().isAfter(last.at().plusSeconds(1))
                        && ticksAfter(last).stream()
                                .allMatch(tick -> tick.host().equals(host)));
        assertThat(site.hosts.truth().restarts(GUID)).isEqualTo(restarts);
    }

    private List<Tick> ticksAfter(Tick mark) {
        return site.hosts.truth().ticks(GUID).stream()
                .filter(tick -> tick.at().isAfter(mark.at()))
                .toList();
    }

    private Tick lastTick() {
        List<Tick> all = site.hosts.truth().ticks(GUID);
        return all.getLast();
    }

    static HypervisorException refused(Kind kind, Runnable call) {
        HypervisorException[] seen = new HypervisorException[1];
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(call::run)
                .satisfies(failure -> {
                    assertThat(failure.kind()).as(failure.toString()).isEqualTo(kind);
                    assertThat(failure.remedy()).isNotBlank();
                    seen[0] = failure;
                });
        return seen[0];
    }
}
