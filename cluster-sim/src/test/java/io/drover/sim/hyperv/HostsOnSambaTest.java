package io.drover.sim.hyperv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.sim.hyperv.host.EnabledState;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.samba.SambaAssumptions;
import io.drover.sim.samba.SambaServer;
import io.drover.sim.samba.SambaSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emulated hosts hold their files on a real Samba server, and follow what it does with their handles. */
@Tag("extended")
@Tag("samba")
class HostsOnSambaTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final String DISK = "vm01\\Virtual Hard Disks\\vm01.vhdx";

    @TempDir
    Path folder;

    private EmulatedHosts hosts;
    private SambaServer server;
    private Vm vm;

    @BeforeAll
    static void requireSamba() {
        SambaAssumptions.assumeSamba();
    }

    @BeforeEach
    void start() throws IOException {
        hosts = EmulatedHosts.start(EmulatedHostsSettings.usual(folder).of(2, 1).onSamba(SambaSettings.DEFAULT));
        server = hosts.samba().orElseThrow();
        vm = hosts.host("HV1").vms().get(0);
        await().atMost(LIMIT).untilAsserted(() -> assertThat(diskHandle()).contains("DENY_ALL", "LEASE(RWH)"));
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void anOpenFreesTheDiskOfADeadHost() {
        hosts.powerOff("HV1");

        assertThat(diskHandle()).contains("LEASE(RWH)");
        await().atMost(LIMIT).until(this::isFreeForSecondHost);
    }

    @Test
    void aRefusedOpenWeakensTheLeaseSoThatADeadHostKeepsItsDisk() {
        assertThat(isFreeForSecondHost()).isFalse();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(diskHandle()).contains("LEASE(RW)"));

        hosts.powerOff("HV1");

        await().during(Duration.ofSeconds(8)).atMost(LIMIT).until(() -> !isFreeForSecondHost());
    }

    @Test
    void aMigrationMovesTheHandles() {
        String process = diskHandle().split(" ", -1)[0];

        new OtherHands(hosts.host("HV1"), vm).moveTo(hosts.host("HV2"));

        await().atMost(LIMIT)
                .untilAsserted(
                        () -> assertThat(diskHandle()).contains("LEASE(RWH)").doesNotStartWith(process + " "));
        await().atMost(LIMIT).until(() -> hosts.truth().hosts(vm.id()).contains("HV2"));
    }

    @Test
    void aGuestSurvivesAHangButPausesWhenTheServerClosesItsDisk() {
        hosts.hangShare("HV1", true);
        assertThat(state()).isEqualTo(EnabledState.PAUSED);
        hosts.hangShare("HV1", false);
        assertThat(state()).isEqualTo(EnabledState.RUNNING);
        assertThat(hosts.mounts("HV1").get("\\\\fs").resolve("vms/vm01")).isDirectory();

        server.run("smbcontrol", "smbd", "kill-client-ip", server.host("HV1").address());

        await().atMost(LIMIT).until(() -> state() == EnabledState.PAUSED);
    }

    private EnabledState state() {
        synchronized (hosts.site().lock()) {
            return vm.state();
        }
    }

    private boolean isFreeForSecondHost() {
        synchronized (hosts.site().lock()) {
            return hosts.site()
                    .storage()
                    .handles()
                    .isFree("HV2", hosts.resolve("HV2", EmulatedHosts.SHARE + "\\" + DISK));
        }
    }

    private String diskHandle() {
        return server.run("smbstatus", "--locks")
                .lines()
                .filter(line -> line.contains("vm01.vhdx"))
                .collect(Collectors.joining("\n"));
    }
}
