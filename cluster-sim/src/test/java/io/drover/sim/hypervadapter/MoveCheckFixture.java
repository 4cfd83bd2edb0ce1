package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.MEMORY_MIB;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static io.drover.sim.hypervadapter.TwoHosts.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.CimSession;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.vm.StoragePlan;
import io.drover.sim.hyperv.host.Vm;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two emulated hosts for migration checks. Verifies after each test that the check left nothing behind. */
abstract class MoveCheckFixture {
    static final Duration LIMIT = Duration.ofSeconds(20);
    static final String SHARED = "\\\\fs\\vms\\web";
    static final String SERVICE = "Msvm_VirtualSystemMigrationService";
    private static final int JOB_RUNS = 4;

    @TempDir
    Path folder;

    TwoHosts site;

    @BeforeEach
    void start() throws IOException {
        site = new TwoHosts(folder);
    }

    @AfterEach
    void nothingIsLeft() {
        for (String host : site.hosts.host("HV2").isUp() ? List.of("HV1", "HV2") : List.of("HV1")) {
            assertThat(site.hosts.host(host).planned(GUID))
                    .as("planned on " + host)
                    .isEmpty();
            assertThat(running(host)).as("jobs of " + host).isEmpty();
        }
        site.close();
        assertThat(site.hosts.truth().doubles()).isEmpty();
    }

    /** Jobs of migrations that have not ended. */
    List<String> running(String host) {
        try (CimSession session = WsmanSession.of(Emulated.settings(site.hosts, host))) {
            return session
                    .enumerate(CimQuery.all(CimNamespace.VIRTUALIZATION.cimClass("Msvm_MigrationJob")), LIMIT)
                    .stream()
                    .filter(job -> job.uint16("JobState").orElse(0) == JOB_RUNS)
                    .map(job -> job.requiredText("InstanceID"))
                    .toList();
        }
    }

    List<Finding<String>> check(StoragePlan plan) {
        return check(site.two.migration().examine(spec(), plan), plan);
    }

    List<Finding<String>> check(Reception reception, StoragePlan plan) {
        List<Finding<String>> objections =
                site.one.migration().check(spec(), Optional.of(reception), plan, Counterpart.NONE, LIMIT);
        assertThat(state(site.two)).as("it is not awaited").isEmpty();
        return objections;
    }

    static List<String> problems(List<Finding<String>> objections) {
        assertThat(objections)
                .allSatisfy(each -> assertThat(each.remedy()).as(each.text()).isNotBlank());
        return objections.stream().map(Finding::kind).toList();
    }

    void invoke(String host, InstanceText.Builder setting) {
        InstanceText text = setting.string("InstanceID", "Microsoft:MigrationServiceSettingData")
                .build();
        invoke(host, SERVICE, "ServiceSettingData", text);
    }

    void invoke(String host, String serviceClass, String parameter, InstanceText text) {
        try (CimSession session = WsmanSession.of(Emulated.settings(site.hosts, host))) {
            CimReference service =
                    CimNamespace.VIRTUALIZATION.cimClass(serviceClass).singleton();
            assertThat(session.invoke(
                                    CimInvocation.of(service, "ModifyServiceSettings")
                                            .instance(parameter, text)
                                            .build(),
                                    LIMIT)
                            .returnValue())
                    .isZero();
        }
    }

    Vm running(String place, String switchName) {
        Vm vm = site.hosts
                .host("HV1")
                .create(new io.drover.sim.hyperv.host.VmTemplate(
                        GUID, VM.value(), MEMORY_MIB, 1, place, switchName, true));
        site.hosts.host("HV1").startNow(vm);
        return vm;
    }
}
