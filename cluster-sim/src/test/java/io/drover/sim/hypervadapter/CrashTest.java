package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.model.node.HostAspect;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.WindowsSetup;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What becomes of a VM whose worker process ends. */
@Tag("integration")
class CrashTest extends EstateFixture {

    private GuestStatus off() {
        await().atMost(LIMIT).until(() -> polled(site.one).state() == GuestState.OFF);
        return polled(site.one);
    }

    private void isStarted() {
        site.one.start(recorded());
        assertThat(polled(site.one).state()).isEqualTo(GuestState.RUNNING);
    }

    @Test
    void hypervRestartsOnlyAVmThatIsNotProtected() {
        var vm = running();
        new WindowsSetup(hv1).clearStartAction(vm.id());
        new OtherHands(hv1, vm).endWorker();
        await().atMost(LIMIT).until(() -> vm.state() == EnabledState.RUNNING);

        assertThat(site.one.inspect(HostAspect.SETTINGS, Set.of(VM)))
                .singleElement()
                .asString()
                .contains("recovery action of VM 'web' was 3 (restart)");
        new OtherHands(hv1, vm).endWorker();

        assertThat(vm.state()).isEqualTo(EnabledState.OFF);
    }

    @Test
    void aCrashIsNoShutdownAndExplainsNoLaterOne() {
        OtherHands hands = new OtherHands(hv1, running());
        isStarted();

        hands.endWorker();
        assertThat(off().isShutDown()).isFalse();
        assertThat(off().message()).contains("worker process");

        isStarted();
        hands.request(EnabledState.OFF);
        assertThat(off().isShutDown()).isTrue();
    }

    @Test
    void aHostThatHidesItsLogGoesOnRestartingVms() {
        hv1.healthRecords().hideVmmsLog();
        var vm = running();
        isStarted();
        assertThat(site.one.inspect(HostAspect.SETTINGS, Set.of(VM))).isEmpty();

        new OtherHands(hv1, vm).endWorker();

        await().atMost(LIMIT).until(() -> vm.state() == EnabledState.RUNNING);
    }

    @Test
    void aHostThatHidesItsLogWarnsOfAVmThatNobodyWouldRestart() {
        running();
        isStarted();
        hv1.healthRecords().hideVmmsLog();

        try (HypervHypervisor restarted = site.over(site.session("HV1"), "HV1")) {
            assertThat(restarted.inspect(HostAspect.SETTINGS, Set.of(VM)))
                    .singleElement()
                    .asString()
                    .contains("WARNING", "would stay off after a crash");
        }
    }

    @Test
    void aHostThatKeepsTheRecoveryActionWarnsAndStartsTheVm() {
        new WindowsSetup(hv1).clearStartAction(running().id());
        site.hosts.misbehave("HV1", Misbehaviour.ACCEPT_AND_IGNORE_WRITES, true);

        isStarted();

        assertThat(site.one.inspect(HostAspect.SETTINGS, Set.of(VM)))
                .singleElement()
                .asString()
                .contains("WARNING", "automatic recovery action 3");
    }

    @Test
    void eachCrashIsReportedAlthoughHypervRestartsTheVmBetweenTwoPolls() {
        var vm = running();
        for (int crash = 0; crash < 2; crash++) {
            long known = polled(site.one).lastCrash();
            // The next poll must find a shorter uptime than the last, also on a busy machine.
            await().during(Duration.ofSeconds(3))
                    .atMost(LIMIT)
                    .until(() -> polled(site.one).lastCrash() == known);

            new OtherHands(hv1, vm).endWorker();

            await().atMost(LIMIT).until(() -> polled(site.one).hasCrashedSince(known));
        }
    }
}
