package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static io.drover.sim.hypervadapter.TwoHosts.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.drover.hyperv.wsman.CimResult;
import io.drover.hyperv.wsman.CimValue;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.Counterpart;
import io.drover.hypervisor.Hypervisor;
import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.Reception;
import io.drover.model.Finding;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.EmulatedHostsSettings;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a migration check compares the processors and NUMA layout of two hosts. */
@Tag("integration")
@Execution(ExecutionMode.CONCURRENT)
class MoveCompatibilityTest extends MoveCheckFixture {

    /** The hosts may not act for their callers any more. */
    private void authenticateByCredSsp(String host) {
        invoke(host, InstanceText.of(SERVICE + "SettingData").uint32("AuthenticationType", 0));
    }

    @Test
    void featuresOfTheProcessorThatTheTargetLacksAreAnObjection() {
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        assertThat(problems(check(StoragePlan.NONE))).containsExactly("INCOMPATIBLE_CPU");
    }

    @Test
    void hostsThatMayNotActForOneAnotherStillHaveTheirProcessorsCompared() {
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        authenticateByCredSsp("HV1");
        List<Finding<String>> objections = check(StoragePlan.NONE);
        assertThat(problems(objections)).containsExactly("AUTH_DELEGATION", "INCOMPATIBLE_CPU");
        assertThat(objections.get(0).text()).containsIgnoringCase("8009030E");
        assertThat(objections.get(1).text()).contains("vector 2", "100fff");
    }

    @Test
    void hostsThatMayNotActForOneAnotherAndFitHaveThatObjectionOnly() {
        site.runningVmIn(SHARED);
        authenticateByCredSsp("HV1");
        assertThat(problems(check(StoragePlan.NONE))).containsExactly("AUTH_DELEGATION");
    }

    @Test
    void aVmThatIsLargerThanAnyNodeOfAHostThatDoesNotSpanThemMayNotFit() {
        long memory = 600_000;
        var vm = site.hosts
                .host("HV1")
                .create(new io.drover.sim.hyperv.host.VmTemplate(
                        GUID, VM.value(), memory, 1, SHARED, EmulatedHosts.SWITCH, true));
        site.hosts.host("HV1").startNow(vm);
        VmSpec spec = Emulated.spec(VM, memory << 20, GUID);
        assertThat(site.two.migration().examine(spec, StoragePlan.NONE).objections())
                .isEmpty();

        InstanceText noSpanning = InstanceText.of("Msvm_VirtualSystemManagementServiceSettingData")
                .bool("NumaSpanningEnabled", false)
                .build();
        invoke("HV2", "Msvm_VirtualSystemManagementService", "SettingData", noSpanning);

        assertThat(site.two.migration().examine(spec, StoragePlan.NONE).objections())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.kind()).isEqualTo("NO_RESOURCES");
                    assertThat(each.effect()).isEqualTo(Finding.Effect.WARNS);
                    assertThat(each.text()).contains("600000 MiB", "the largest NUMA node has 523264 MiB free");
                });
        assertThat(site.two.migration().examine(spec(), StoragePlan.NONE).objections())
                .isEmpty();
        assertThat(problems(check(StoragePlan.NONE))).as("what the hosts say").containsExactly("NO_RESOURCES");
    }

    /** HV1 may not act for its callers at HV2, and the agents carry what it says of the VM to HV2's own. */
    private List<Finding<String>> checkThroughAgents(Hypervisor source, Counterpart target) {
        authenticateByCredSsp("HV1");
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        return source.migration().check(spec(), Optional.of(reception), StoragePlan.NONE, target, LIMIT);
    }

    private static CimResult told(byte[] info) {
        return new CimResult(
                "GetSystemCompatibilityInfo",
                Map.of(
                        "ReturnValue", List.of(new CimValue.Text("0")),
                        "CompatibilityInfo",
                                List.of(new CimValue.Text(Base64.getEncoder().encodeToString(info)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en-US", "ja-JP"})
    void hostsThatMayNotConnectAreComparedByWhatTheSourceSaysOfTheVm(String language) throws IOException {
        site.close();
        site = new TwoHosts(
                folder.resolve(language),
                EmulatedHostsSettings.usual(folder.resolve(language))
                        .of(2, 0)
                        .faster(4)
                        .speaking(language, false));
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        List<Finding<String>> objections = checkThroughAgents(site.one, site.two.migration()::compare);
        assertThat(problems(objections)).containsExactly("AUTH_DELEGATION", "INCOMPATIBLE_CPU");
        assertThat(objections.get(1).text())
                .as("the host's own words")
                .contains("'HV2'", language.equals("ja-JP") ? "プロセッサ" : "processor-specific")
                .doesNotContain("vector");
    }

    @Test
    void hostsThatMayNotConnectAndFitAreComparedOnce() {
        site.runningVmIn(SHARED);
        HookedSession session = site.session("HV1");
        try (Hypervisor source = site.over(session, "HV1")) {
            assertThat(problems(checkThroughAgents(source, site.two.migration()::compare)))
                    .containsExactly("AUTH_DELEGATION");
        }
        assertThat(session.calls("GetSystemCompatibilityInfo")).isEqualTo(1);
        assertThat(session.calls("GetSystemCompatibilityVectors")).isZero();
    }

    @Test
    void hostsThatConnectAreNotAskedAgain() {
        site.runningVmIn(SHARED);
        Reception reception = site.two.migration().examine(spec(), StoragePlan.NONE);
        assertThat(site.one
                        .migration()
                        .check(
                                spec(),
                                Optional.of(reception),
                                StoragePlan.NONE,
                                guest -> {
                                    throw new AssertionError("asked");
                                },
                                LIMIT))
                .isEmpty();
    }

    @Test
    void anOversizedAnswerIsReportedAndVectorsAreCompared() {
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        site.hosts.misbehave("HV1", Misbehaviour.LARGE_COMPATIBILITY_INFO, true);
        List<Finding<String>> objections = checkThroughAgents(site.one, site.two.migration()::compare);
        assertThat(problems(objections)).containsExactly("AUTH_DELEGATION", "NOT_KNOWN", "INCOMPATIBLE_CPU");
        assertThat(objections.get(1).text()).contains("but for its vectors", "is larger than 153600 bytes");
        assertThat(objections.get(1).effect()).isEqualTo(Finding.Effect.UNCHECKED);
        assertThat(objections.get(2).text()).contains("vector 2");
    }

    @Test
    void anOversizedRequestIsNotSentAndVectorsAreCompared() {
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        HookedSession session = site.session("HV1");
        session.answer("GetSystemCompatibilityInfo", told(new byte[20_000]));
        try (Hypervisor source = site.over(session, "HV1")) {
            List<Finding<String>> objections = checkThroughAgents(source, guest -> {
                throw new AssertionError("sent");
            });
            assertThat(problems(objections)).containsExactly("AUTH_DELEGATION", "NOT_KNOWN", "INCOMPATIBLE_CPU");
            assertThat(objections.get(1).text()).contains("20000 bytes (expected: from 1 to 8192)");
        }
    }

    @Test
    void aRequestThatTheTargetRejectsIsReportedAndVectorsAreCompared() {
        site.hosts.host("HV1").startNow(site.vmIn(SHARED), 1L << 20);
        HookedSession session = site.session("HV1");
        session.answer("GetSystemCompatibilityInfo", told(new byte[] {1, 2, 3}));
        try (Hypervisor source = site.over(session, "HV1")) {
            List<Finding<String>> objections = checkThroughAgents(source, site.two.migration()::compare);
            assertThat(problems(objections)).containsExactly("AUTH_DELEGATION", "NOT_KNOWN", "INCOMPATIBLE_CPU");
            assertThat(objections.get(1).text()).contains("3 bytes", "return value 32773");
        }
        assertThatExceptionOfType(HypervisorException.class)
                .isThrownBy(() -> site.two.migration().compare(new byte[0]))
                .satisfies(failure -> assertThat(failure.kind()).isEqualTo(HypervisorException.Kind.REFUSED));
    }
}
