package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.GuestStatus;
import io.drover.node.port.Permit;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pauses and turn-offs on a host whose VMs are slow to change their state. */
@Tag("integration")
class SlowHostTest {
    private static final VmId VM = new VmId("vm01");
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String REQUEST = "RequestStateChange";

    @TempDir
    Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Hypervisor> adapters = new ArrayList<>();
    private EmulatedHosts hosts;
    private EmulatedHost host;

    @AfterEach
    void end() {
        threads.shutdownNow();
        adapters.forEach(Hypervisor::close);
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void eachProcessAsksOnceToPauseEachOfAHundredVmsBeforeTheFirstHasPaused(int processes) throws IOException {
        start(usual(100).manual());
        List<HookedSession> sessions =
                Stream.generate(this::hooked).limit(processes).toList();
        List<CompletableFuture<Void>> pauses = sessions.stream()
                .map(session ->
                        knowing(Emulated.over(hosts, session, "HV1", Map.of()).withoutDefinitions()))
                .flatMap(caller -> host.vms().stream().map(vm -> pause(caller, vm)))
                .toList();
        await("that all are asked while time stands still")
                .atMost(LIMIT)
                .until(() -> sessions.stream().allMatch(session -> session.calls(REQUEST) >= 100)
                        && host.vms().stream().allMatch(vm -> vm.state() == EnabledState.PAUSING));

        hosts.advance(Duration.ofSeconds(1));

        assertThat(pauses).allSatisfy(pause -> assertThat(pause).succeedsWithin(LIMIT));
        assertThat(sessions).extracting(session -> session.calls(REQUEST)).containsOnly(100);
    }

    @Test
    void thePauseIsRequestedBeforeAnyReadAndCostsOneListingIfItIsNeedless() throws IOException {
        start(usual(1));
        WatchedSession session = new WatchedSession(WsmanSession.of(Emulated.settings(hosts, "HV1")));
        Hypervisor adapter = knowing(Emulated.over(hosts, session, "HV1", Map.of()));

        adapter.control(VM, GuestControl.PAUSE);
        assertThat(session.asked()).startsWith(REQUEST).containsOnlyOnce(REQUEST);

        adapter.control(VM, GuestControl.PAUSE);
        assertThat(session.asked()).startsWith(REQUEST).hasSize(2);
    }

    @Test
    void aPauseIsNotRepeatedOnceItsPermitIsGone() throws IOException {
        start(usual(1).manual());
        HookedSession session = hooked();
        Hypervisor adapter = knowing(Emulated.over(hosts, session, "HV1", Map.of()));
        // The caller stalls until somebody else has resumed the VM, so it never sees its pause take effect.
        session.inListing(
                "Msvm_ComputerSystem",
                () -> {
                    hosts.advance(Duration.ofSeconds(1));
                    new OtherHands(host, vm()).request(EnabledState.RUNNING);
                    hosts.advance(Duration.ofSeconds(1));
                },
                () -> {});
        Permit untilFirstRequest = () -> session.calls(REQUEST) == 0;

        assertThatThrownBy(() -> adapter.pause(VM, untilFirstRequest::check)).isInstanceOf(Permit.GoneException.class);

        assertThat(session.calls(REQUEST)).isEqualTo(1);
        assertThat(vm().state()).isEqualTo(EnabledState.RUNNING);
    }

    @Test
    void aListingThatHangsDoesNotKeepAPauseFromBeingConfirmed() throws IOException {
        start(usual(1));
        HookedSession session = hooked();
        CompletableFuture<Void> released = new CompletableFuture<>();
        session.inListing("Msvm_ComputerSystem", released::join, () -> {});
        try {
            assertThat(pause(knowing(Emulated.over(hosts, session, "HV1", Map.of())), vm()))
                    .succeedsWithin(LIMIT);
        } finally {
            released.complete(null);
        }
    }

    @Test
    void aVmThatIsStillResumingIsPausedAfterwards() throws IOException {
        start(usual(1));
        Hypervisor adapter = knowing(Emulated.over(hosts, hooked(), "HV1", Map.of()));
        adapter.control(VM, GuestControl.PAUSE);
        new OtherHands(host, vm()).request(EnabledState.RUNNING);

        assertThat(pause(adapter, vm())).succeedsWithin(LIMIT);
    }

    @Test
    void aVmThatIsPausingStillRunsAndItsTurnOffIsRequestedOnceWithoutAWait() throws IOException {
        start(usual(1).manual());
        HookedSession session = hooked();
        Hypervisor adapter = knowing(Emulated.over(hosts, session, "HV1", Map.of()));
        new OtherHands(host, vm()).request(EnabledState.PAUSED);

        assertThat(adapter.guests()).extracting(GuestStatus::state).containsExactly(GuestState.RUNNING);
        assertThatThrownBy(() -> adapter.turnOffIfRunning(VM, () -> true))
                .isInstanceOfSatisfying(
                        HypervisorException.class,
                        refusal -> assertThat(refusal.kind()).isEqualTo(HypervisorException.Kind.REFUSED));

        hosts.advance(Duration.ofSeconds(1));
        assertThat(adapter.turnOffIfRunning(VM, () -> true)).isFalse();
        assertThat(session.calls(REQUEST)).isEqualTo(1);
        assertThat(vm().state()).isEqualTo(EnabledState.PAUSED);
    }

    @Test
    void turningOffARunningVmTakesOneReadAndOneRequest() throws IOException {
        start(usual(1).manual());

        assertThat(knowing(Emulated.over(hosts, hooked(), "HV1", Map.of()))
                        .turnOffIfRunning(VM, () -> hosts.calls("HV1") == 1))
                .isTrue();

        assertThat(hosts.calls("HV1")).isEqualTo(2);
        assertThat(vm().state()).isEqualTo(EnabledState.STOPPING);
    }

    @Test
    void aTurnOffThatWaitsForAPauseToEndCanBeWithdrawn() throws IOException {
        start(usual(1).manual());
        HookedSession session = hooked();
        Hypervisor adapter = knowing(Emulated.over(hosts, session, "HV1", Map.of()));
        new OtherHands(host, vm()).request(EnabledState.PAUSED);
        AtomicBoolean isWanted = new AtomicBoolean(true);
        CompletableFuture<Void> turnOff = CompletableFuture.runAsync(() -> adapter.turnOff(VM, isWanted::get), threads);
        await("that it has been refused, and waits").atMost(LIMIT).until(() -> hosts.calls("HV1") > 3);

        isWanted.set(false);
        hosts.advance(Duration.ofSeconds(1));

        assertThat(turnOff).succeedsWithin(LIMIT);
        assertThat(session.calls(REQUEST)).isEqualTo(1);
        assertThat(vm().state()).isEqualTo(EnabledState.PAUSED);
    }

    private EmulatedHostsSettings usual(int vms) {
        return EmulatedHostsSettings.usual(folder).of(1, vms);
    }

    private void start(EmulatedHostsSettings settings) throws IOException {
        hosts = EmulatedHosts.start(settings);
        host = hosts.host("HV1");
    }

    private Vm vm() {
        return host.vms().get(0);
    }

    private HookedSession hooked() {
        return new HookedSession(WsmanSession.of(Emulated.settings(hosts, "HV1")));
    }

    /** Tells an adapter the identifiers of all VMs. */
    private Hypervisor knowing(Hypervisor adapter) {
        adapters.add(adapter);
        host.vms().forEach(vm -> adapter.learn(Emulated.spec(new VmId(vm.name()), 1 << 30, vm.id())));
        return adapter;
    }

    /** Fails unless the VM is paused when the call returns. */
    private CompletableFuture<Void> pause(Hypervisor adapter, Vm vm) {
        return CompletableFuture.runAsync(
                () -> {
                    adapter.control(new VmId(vm.name()), GuestControl.PAUSE);
                    assertThat(vm.state()).isEqualTo(EnabledState.PAUSED);
                },
                threads);
    }
}
