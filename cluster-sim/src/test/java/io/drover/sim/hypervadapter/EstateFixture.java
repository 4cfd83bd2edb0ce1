package io.drover.sim.hypervadapter;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.config.HypervisorConfig;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.HostBuilder;
import io.drover.engine.placement.MoveQuestion;
import io.drover.engine.placement.MoveRule;
import io.drover.hyperv.administration.SmokeTest;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.HostManagement;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.problem.Obstacle;
import io.drover.model.report.HostedVm;
import io.drover.model.vm.GuestStatus;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two emulated hosts with their adapters, for tests of what hosts have beyond plain VMs. */
abstract class EstateFixture {
    static final Duration LIMIT = Duration.ofSeconds(60);
    static final String PLACE = EmulatedHosts.SHARE + "\\web";

    @TempDir
    Path folder;

    TwoHosts site;
    EmulatedHost hv1;
    EmulatedHost hv2;

    @BeforeEach
    void start() throws IOException {
        site = TwoHosts.fast(folder);
        hv1 = site.hosts.host("HV1");
        hv2 = site.hosts.host("HV2");
    }

    @AfterEach
    void noVmRanTwice() {
        site.close();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    /** Makes the VM {@link TwoHosts#VM} on HV1, and starts it. */
    @CanIgnoreReturnValue
    Vm running(Fitting... fittings) {
        return running(PLACE, "9.0", fittings);
    }

    @CanIgnoreReturnValue
    Vm running(String place, String version, Fitting... fittings) {
        VmTemplate template = new VmTemplate(
                TwoHosts.GUID, TwoHosts.VM.value(), TwoHosts.MEMORY_MIB, 1, place, EmulatedHosts.SWITCH, true);
        Vm vm = hv1.create(template, version, List.of(fittings));
        hv1.startNow(vm);
        return vm;
    }

    static HostManagement management(Hypervisor host) {
        return host.management().orElseThrow();
    }

    static HostedVm surveyed(Hypervisor host) {
        return management(host).survey(true).vms().stream()
                .filter(vm -> vm.hypervisorId().equals(TwoHosts.GUID))
                .findFirst()
                .orElseThrow();
    }

    static GuestStatus polled(Hypervisor host) {
        return host.guests().stream()
                .filter(guest -> guest.vm().equals(TwoHosts.VM))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the VM as the cluster would record it from HV1. */
    VmSpec recorded() {
        HostedVm vm = surveyed(site.one);
        return TwoHosts.spec()
                .knownAs(TwoHosts.GUID, vm.definition())
                .withDisks(vm.disks())
                .withTraits(vm.traits());
    }

    /** Returns why HV2 cannot run the VM, as placement would find it. */
    Optional<String> lackOfHv2() {
        Host second = HostBuilder.builder(Host.unread("second"))
                .abilities(management(site.two).survey(false).abilities())
                .build();
        return MoveRule.refusal(MoveQuestion.ofRecord(recorded()), second).map(Obstacle::why);
    }

    /** Returns the problems that the hosts find with a move from HV1 to HV2. */
    List<String> objections() {
        Reception reception = site.two.migration().examine(TwoHosts.spec(), StoragePlan.NONE);
        return site
                .one
                .migration()
                .check(TwoHosts.spec(), Optional.of(reception), StoragePlan.NONE, Counterpart.NONE, LIMIT)
                .stream()
                .map(Finding::kind)
                .toList();
    }

    /** Returns each question of the smoke test of a host with its answer, or with why it failed. */
    Map<String, String> smokeTest(HypervisorConfig.Hyperv config) {
        Map<String, String> answers = new TreeMap<>();
        SmokeTest.Listener listener = new SmokeTest.Listener() {
            @Override
            public void asks(String test) {}

            @Override
            public void answered(String test, String name, boolean isPassed, String text, Duration took) {
                answers.put(name, isPassed ? text : "FAILED: " + text);
            }
        };
        try (SmokeTest test = new SmokeTest(config, exchange -> {}, listener)) {
            test.run(false);
        }
        return answers;
    }

    Map<String, String> smokeTest() {
        return smokeTest(Emulated.config(site.hosts, "HV1", folder));
    }
}
