package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.CimValue;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.hypervisor.LiveMigration;
import io.drover.hypervisor.Restraint;
import io.drover.hypervisor.SendOptions;
import io.drover.hypervisor.SendRecord;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.ProtectedGuests;
import io.drover.runtime.watchdog.PortRestraint;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A host that does not tell of a VM that executes there: nobody takes that for its end. */
@Tag("integration")
class SilentHostTest {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final String OTHER = "0D0C0B0A-0C5C-4C8B-9C3D-0123456789AB";

    /** What is found where nothing is. */
    private static final CimResult EMPTY =
            new CimResult("GetSummaryInformation", Map.of("ReturnValue", List.of(new CimValue.Text("0"))));

    @TempDir
    Path folder;

    private TwoHosts site;
    private HypervHypervisor host;

    @BeforeEach
    void start() throws IOException {
        site = TwoHosts.fast(folder);
        host = site.one;
        site.runningVmIn(EmulatedHosts.SHARE + "\\web");
        await("that it executes").atMost(SOON).until(() -> site.ticks() > 0);
    }

    @AfterEach
    void theVmHasExecutedAllTheTime() {
        long ticks = site.ticks();
        await("that it still executes").atMost(SOON).until(() -> site.ticks() > ticks);
        for (Misbehaviour each : Misbehaviour.values()) {
            site.hosts.misbehave("HV1", each, false);
        }
        assertThat(state(host)).contains(GuestState.RUNNING);
        assertThat(site.hosts.truth().restarts(GUID)).isZero();
        site.close();
    }

    private static void notKnown(Runnable call) {
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(call::run)
                .satisfies(failure ->
                        assertThat(failure.kind()).as(failure.toString()).isEqualTo(Kind.UNREACHABLE))
                .satisfies(failure -> assertThat(failure.remedy()).isNotBlank());
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICE_ENDED", "LISTS_EMPTY", "FAULTS_WITHOUT_WORDS", "VMS_HIDDEN"})
    void hostThatFindsNothingSaysNothingOfItsVms(Misbehaviour how) {
        assertThat(state(host)).contains(GuestState.RUNNING);
        site.hosts.misbehave("HV1", how, true);

        notKnown(host::guests);
        notKnown(() -> host.stop(VM, Duration.ZERO));
        notKnown(() -> host.stop(VM, Duration.ofSeconds(1)));
        notKnown(() -> host.forget(VM));
        notKnown(() -> host.control(VM, GuestControl.PAUSE));
        notKnown(() -> host.migration().abandonSending(VM));
        notKnown(() -> host.migration().isHeld(spec()));
        notKnown(() ->
                host.migration().handOver(spec(), () -> site.two.migration().examine(spec(), TwoHosts.to("")), SOON));
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVICE_ENDED", "FAULTS_WITHOUT_WORDS", "VMS_HIDDEN"})
    void vmOfAKnownIdentifierIsNotOffBecauseItIsNotFound(Misbehaviour how) {
        host.learn(spec());
        site.hosts.misbehave("HV1", how, true);

        notKnown(() -> host.stop(VM, Duration.ZERO));
        notKnown(() -> host.stop(VM, Duration.ofSeconds(1)));
        notKnown(() -> host.control(VM, GuestControl.PAUSE));
        notKnown(() -> host.start(spec()));
    }

    @Test
    void hostThatHidesItsVmsIsSaidToDenyRights() {
        site.hosts.misbehave("HV1", Misbehaviour.VMS_HIDDEN, true);

        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(host::guests)
                .withMessageContaining("so the account probably lacks rights");
    }

    /** What the watchdog process feeds the watchdog by. */
    @Test
    void watchdogIsNotToldThatNobodyIsThere() {
        Restraint restraint = new PortRestraint(host, identifier -> false);
        assertThat(restraint.guests(ProtectedGuests.named(VM))).containsOnlyKeys(VM);
        site.hosts.misbehave("HV1", Misbehaviour.SERVICE_ENDED, true);

        notKnown(() -> restraint.guests(ProtectedGuests.named(VM)));
        notKnown(() -> restraint.turnOff(VM, false, () -> true));
    }

    @Test
    void serviceThatEndsWhileAGuestShutsDownHasNotEndedTheGuest() throws IOException {
        site.hosts.misbehave("HV1", Misbehaviour.SHUTDOWN_IGNORED, true);
        HookedSession session = site.session("HV1");
        try (HypervHypervisor watched = site.over(session, "HV1")) {
            watched.learn(spec());
            session.around(
                    "InitiateShutdown", () -> {}, () -> site.hosts.misbehave("HV1", Misbehaviour.SERVICE_ENDED, true));

            notKnown(() -> watched.stop(VM, SOON));
        }
    }

    @Test
    void moveWhoseSourceFallsSilentIsUnclear() throws Exception {
        site.hosts.network(5, 0);
        LiveMigration.Incoming incoming = site.two.migration().receive(spec());
        SendRecord told = new SendRecord();
        host.migration().send(VM, incoming.endpoint(), new SendOptions(0, Duration.ofMillis(30), SOON), told);
        await("that it is on its way")
                .atMost(SOON)
                .until(() -> host.guests().stream().anyMatch(guest -> guest.vm().equals(VM) && guest.isSending()));
        site.hosts.misbehave("HV1", Misbehaviour.SERVICE_ENDED, true);

        assertThat(told.await().kind()).isEqualTo("unclear");
    }

    @Test
    void answerAboutANamesakeIsNoneAboutTheVm() {
        var _ = site.hosts
                .host("HV1")
                .create(new io.drover.sim.hyperv.host.VmTemplate(
                        OTHER, VM.value(), 64, 1, EmulatedHosts.SHARE + "\\other", EmulatedHosts.SWITCH, true));
        host.learn(spec());
        site.hosts.misbehave("HV1", Misbehaviour.NAMESAKE_ANSWERS, true);

        notKnown(() -> host.stop(VM, Duration.ZERO));
        notKnown(() -> host.turnOffIfRunning(VM, () -> true));
    }

    /** The list that comes with one call may be shorter than that of the host's systems. */
    @Test
    void vmThatIsMissingInOneListAndNotInTheOtherIsThere() {
        HookedSession session = site.session("HV1");
        try (HypervHypervisor watched = site.over(session, "HV1")) {
            session.answer("GetSummaryInformation", EMPTY);

            assertThat(state(watched)).contains(GuestState.RUNNING);
        }
    }
}
