package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.failover.Reversion;
import io.drover.hyperv.failover.TestedAbility;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.event.Grounds;
import io.drover.model.vm.GuestState;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hypervadapter.FailoverSite.Agent;
import io.drover.sim.hypervadapter.FailoverSite.Guest;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A VM that cannot start from the folder of its failover returns to its previous configuration. */
class ReversionTest {
    private FailoverSite site;
    private Guest vm;

    @BeforeEach
    void run(@TempDir Path folder) throws IOException {
        site = new FailoverSite(folder);
        vm = site.run("db");
        vm.agent("HV1").poll();
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void failOverInVain() {
        site.hosts.misbehave("HV2", Misbehaviour.GUEST_STATE_KEEPS_PATH, true);
        site.hosts.powerOff("HV1");
        assertThatThrownBy(vm.agent("HV2")::bringUp).hasMessageContaining("GuestStateDataRoot");
    }

    /** The share fails at this change of a file, counted from 0. There are five. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void theVmRunsAgainAfterARepairThatWasInterrupted(int failing) {
        String original = vm.spec.definition();
        failOverInVain();

        assertThatThrownBy(() -> revert("HV2", failing)).isInstanceOf(HypervisorException.class);
        assertThat(revert("HV2", -1).isReverted()).isTrue();
        assertThat(revert("HV2", -1).isReverted()).isTrue();

        assertThat(site.acts).containsExactly(Grounds.NEVER_STARTED);
        site.tested = TestedAbility.FAILED;
        Agent agent = vm.agent("HV2");
        agent.bringUp();
        assertThat(agent.poll().orElseThrow().state()).isEqualTo(GuestState.RUNNING);
        assertThat(vm.spec.definition()).isEqualTo(original);
    }

    /** Until its next poll, the agent takes the refused copy for registered, and starts that. */
    @Test
    void aLateStartOfTheRefusedCopyLeavesThePreviousConfigurationAlone() {
        String original = vm.spec.definition();
        failOverInVain();
        revert("HV2", -1);
        site.tested = TestedAbility.FAILED;
        Agent agent = vm.agent("HV2");

        assertThatThrownBy(() -> agent.adapter.start(vm.spec)).isInstanceOf(HypervisorException.class);
        agent.bringUp();

        assertThat(agent.poll().orElseThrow().state()).isEqualTo(GuestState.RUNNING);
        assertThat(vm.spec.definition()).isEqualTo(original);
    }

    @Test
    void theOldHostKeepsItsRegistrationAndWaitsForTheNewOne() throws IOException {
        failOverInVain();
        site.hosts.powerOn("HV1");

        assertThat(revert("HV1", -1)).isEqualTo(new Reversion.Outcome(false, false));
        assertThat(revert("HV2", -1)).isEqualTo(new Reversion.Outcome(true, true));

        assertThat(vm.on("HV1")).isPresent();
        assertThat(vm.on("HV2")).isEmpty();
    }

    @Test
    void aVmWithCheckpointsIsLeftAlone() {
        vm.hands("HV1").checkpoint();
        failOverInVain();

        assertThatThrownBy(() -> revert("HV2", -1)).hasMessageContaining("checkpoints");

        assertThat(vm.on("HV2")).isPresent();
    }

    @Test
    void aVmThatHasStartedHasNoWayBack() {
        site.hosts.powerOff("HV1");
        vm.agent("HV2").bringUp();

        assertThat(reversion("HV2", -1).examine(vm.spec)).isEmpty();
    }

    private Reversion.Outcome revert(String host, int failing) {
        Reversion reversion = reversion(host, failing);
        return reversion.run(reversion.examine(vm.spec).orElseThrow(), (act, grounds) -> site.acts.add(grounds));
    }

    private Reversion reversion(String host, int failing) {
        ShareFiles real = EmulatedShares.of(site.hosts, host);
        AtomicInteger changes = new AtomicInteger();
        ShareFiles files = (ShareFiles) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ShareFiles.class}, (proxy, method, arguments) -> {
                    if (Set.of("copy", "rename", "delete").contains(method.getName())
                            && changes.getAndIncrement() == failing) {
                        throw new IOException("the share is gone");
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return new Reversion(new HostCalls(WsmanSession.of(Emulated.settings(site.hosts, host))), files);
    }
}
