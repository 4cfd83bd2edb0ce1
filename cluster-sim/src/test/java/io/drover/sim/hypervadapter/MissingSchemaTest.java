package io.drover.sim.hypervadapter;

import static io.drover.sim.hypervadapter.TwoHosts.GUID;
import static io.drover.sim.hypervadapter.TwoHosts.VM;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.drover.hyperv.HypervHypervisor;
import io.drover.hyperv.calls.OptionalFeatures;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.WsmanSession;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostAspect;
import io.drover.model.node.HostFinding;
import io.drover.model.report.HostedVm;
import io.drover.model.report.Survey;
import io.drover.model.vm.GuestControl;
import io.drover.model.vm.Need;
import io.drover.model.vm.StoragePlan;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.OtherHands;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts that lack WMI namespaces, classes, properties or methods. */
@Tag("integration")
class MissingSchemaTest {
    private static final Pattern SELECT = Pattern.compile("SELECT (.+?) FROM (\\w+).*");
    private static final String FAILED = "failed";
    private static final String SUMMARY_METHOD = "Msvm_VirtualSystemManagementService.GetSummaryInformation";

    /** The results that may change without a class or property. Any other result must stay, or fail visibly. */
    private static final Map<String, Set<String>> AFFECTED = Map.ofEntries(
            entry("MSFT_HgsGuardian", Set.of("GUARDIAN")),
            entry("MSFT_NetAdapter", Set.of("probe SWITCHES")),
            entry("MSFT_PhysicalDisk", Set.of("disk failure", "probe DISKS")),
            entry("Msvm_ExternalEthernetPort", Set.of("probe SWITCHES")),
            entry("Msvm_KvpExchangeComponent", Set.of("guest name")),
            entry("Msvm_MemorySettingData.DynamicMemoryEnabled", Set.of("devices")),
            entry("Msvm_NumaNode", Set.of("memory")),
            entry("Msvm_SecuritySettingData", Set.of("devices", "GUARDIAN")),
            entry("Msvm_VirtualSystemSettingData.Version", Set.of("VERSION")),
            entry("Win32_NTLogEvent", Set.of("probe HARDWARE", "probe DISKS", "probe SETTINGS")),
            entry("Win32_OperatingSystem", Set.of("boot time", "VERSION", "probe HARDWARE", "probe DISKS")),
            entry("Win32_OperatingSystem.LastBootUpTime", Set.of("boot time")),
            entry("Win32_OperatingSystem.LocalDateTime", Set.of("probe HARDWARE", "probe DISKS")),
            entry("Win32_OperatingSystem.Version", Set.of("VERSION")),
            entry("Win32_Processor", Set.of("PROCESSOR")),
            entry("Win32_Volume", Set.of("free space")),
            // These read as NULL, which is valid: an unconnected port, and an unnamed switch.
            entry("Msvm_EthernetPortAllocationSettingData.HostResource", Set.of("probe SWITCHES")),
            entry("Msvm_VirtualEthernetSwitch.ElementName", Set.of("switches", "networks")));

    @TempDir
    Path folder;

    private TwoHosts site;

    @BeforeEach
    void start() throws IOException {
        site = TwoHosts.fast(folder);
        site.hosts
                .host("HV1")
                .create(
                        new VmTemplate(
                                GUID,
                                VM.value(),
                                TwoHosts.MEMORY_MIB,
                                1,
                                EstateFixture.PLACE,
                                EmulatedHosts.SWITCH,
                                true),
                        "9.0",
                        List.of(Fitting.TPM, Fitting.DYNAMIC_MEMORY));
        site.hosts.host("HV2").equipment().copyKeysOf(site.hosts.host("HV1"));
        site.one.start(TwoHosts.spec());
        await().atMost(OneMove.LIMIT)
                .until(() -> !EstateFixture.surveyed(site.one).guestName().isEmpty());
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private void remove(String... names) {
        site.hosts.host("HV1").misbehaviours().setMissing(Set.of(names));
    }

    /** The names come from the adapter's own queries, so a new query is covered without a change here. */
    @Tag("search")
    @Timeout(600)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachMissingNameAffectsOnlyItsOwnFeature(boolean hasAmbiguousFaults) {
        site.hosts.misbehave("HV1", Misbehaviour.AMBIGUOUS_QUERY_FAULTS, hasAmbiguousFaults);
        // Some queries are sent only on a host with replication, or with problems.
        EmulatedHost primary = site.hosts.host("HV1");
        new OtherHands(primary, primary.vm(GUID).orElseThrow())
                .copyTo(site.hosts.host("HV2"), OtherHands.Copy.REPLICA, "D:\\replica");
        site.hosts.misbehave("HV1", Misbehaviour.UPLINKS_DOWN, true);
        site.hosts.host("HV1").healthRecords().setDiskHealth(2);
        remove(SUMMARY_METHOD);
        Observation complete = observe();
        assertThat(complete.results()).doesNotContainValue(FAILED).containsEntry("disk failure", true);
        assertThat(complete.warnings()).isEmpty();
        Set<String> names = namesIn(complete.queries());
        assertThat(names).contains("Msvm_SummaryInformation.Heartbeat", "Msvm_StorageAllocationSettingData");
        names.addAll(List.of("Win32_OperatingSystem.LastBootUpTime", "Msvm_NumaNode.CurrentlyConsumableMemoryBlocks"));

        SoftAssertions softly = new SoftAssertions();
        for (String name : names) {
            remove(SUMMARY_METHOD, name);
            Observation seen = observe();
            Set<String> changed = seen.differencesFrom(complete);
            String optional = OptionalFeatures.names().contains(name) ? name : name.split("\\.", -1)[0];
            if (OptionalFeatures.names().contains(optional)) {
                changed.removeAll(AFFECTED.getOrDefault(optional, Set.of()));
                softly.assertThat(seen.warnings())
                        .as("warnings without " + name)
                        .contains(optional);
            } else {
                changed.removeAll(AFFECTED.getOrDefault(name, Set.of()));
                changed.removeIf(result -> FAILED.equals(seen.results().get(result)));
            }
            softly.assertThat(changed).as("changed without " + name).isEmpty();
        }
        softly.assertAll();
    }

    @Test
    void missingNamespacesAffectOnlyTheirOwnFeatures() {
        Observation complete = observe();
        remove("root/StandardCimv2", "root/MSCluster", "root/Microsoft/Windows/Hgs", "root/Microsoft/Windows/Storage");
        Observation seen = observe();
        assertThat(seen.differencesFrom(complete)).containsExactly("GUARDIAN", "probe SWITCHES");
        assertThat(seen.warnings()).contains("MSFT_NetAdapter", "MSFT_HgsGuardian", "MSFT_PhysicalDisk");
    }

    @Test
    void aWarningEndsWhenTheClassIsBack() {
        remove("Msvm_KvpExchangeComponent");
        assertThat(EstateFixture.surveyed(site.one).guestName()).isEmpty();
        assertThat(warnings(site.one)).contains("Msvm_KvpExchangeComponent");
        remove();
        assertThat(EstateFixture.surveyed(site.one).guestName()).isNotEmpty();
        assertThat(warnings(site.one)).doesNotContain("Msvm_KvpExchangeComponent");
    }

    @Test
    void aRejectedQueryIsNotAnEmptyResult() {
        site.hosts.misbehave("HV1", Misbehaviour.AMBIGUOUS_QUERY_FAULTS, true);
        for (String name :
                List.of("Msvm_StorageAllocationSettingData.HostResource", "Msvm_SecuritySettingData.TpmEnabled")) {
            remove(name);
            assertThatExceptionOfType(HypervisorException.class)
                    .as(name)
                    .isThrownBy(() -> EstateFixture.surveyed(site.one));
        }
    }

    @Test
    void aFailedPartDoesNotEndTheSettingsProbe() {
        remove(
                "Msvm_VirtualSystemMigrationServiceSettingData",
                "Msvm_VirtualSystemSettingData.AutomaticRecoveryAction");
        assertThat(site.one.inspect(HostAspect.SETTINGS, Set.of(VM)))
                .extracting(HostFinding::level)
                .containsExactly(HealthLevel.WARNING, HealthLevel.WARNING);
    }

    /** Either of these classes can give the free memory, so one of them stays. */
    @ParameterizedTest
    @ValueSource(strings = {"Msvm_NumaNode", "Win32_OperatingSystem"})
    void aVmMigratesAndFailsOverWithoutAnythingOptional(String kept) throws Exception {
        Set<String> missing = new TreeSet<>(OptionalFeatures.names());
        missing.remove(kept);
        missing.add(SUMMARY_METHOD);
        try (FailoverSite cluster = new FailoverSite(Files.createDirectory(folder.resolve("cluster")))) {
            cluster.hosts
                    .hostNames()
                    .forEach(name -> cluster.hosts.host(name).misbehaviours().setMissing(missing));
            FailoverSite.Guest vm = cluster.run("shop");
            FailoverSite.Agent one = vm.agent("HV1");
            assertThat(OneMove.move(one.adapter, vm.agent("HV2").adapter, vm.spec))
                    .isEqualTo("departed");

            cluster.hosts.powerOff("HV2");
            one.bringUp();
            assertThat(OneMove.guests(one.adapter)).isEqualTo("shop=RUNNING");
            one.adapter.control(vm.spec.id(), GuestControl.PAUSE);
            assertThat(OneMove.guests(one.adapter)).isEqualTo("shop=PAUSED");
            one.adapter.control(vm.spec.id(), GuestControl.RESUME);
            one.adapter.stop(vm.spec.id(), Duration.ofMillis(500));
            assertThat(OneMove.guests(one.adapter)).isEqualTo("shop=OFF");
            assertThat(warnings(one.adapter))
                    .contains("Msvm_DiskMergeSettingData", "Msvm_VirtualSystemManagementServiceSettingData");
            assertThat(cluster.hosts.truth().doubles()).isEmpty();
        }
    }

    private static Set<String> namesIn(List<String> queries) {
        Set<String> names = new TreeSet<>();
        queries.stream().map(SELECT::matcher).filter(Matcher::matches).forEach(query -> {
            names.add(query.group(2));
            Stream.of(query.group(1).split(", ?", -1))
                    .filter(property -> !property.equals("*"))
                    .forEach(property -> names.add(query.group(2) + "." + property));
        });
        return names;
    }

    private record Observation(Map<String, Object> results, String warnings, List<String> queries) {
        Set<String> differencesFrom(Observation other) {
            Set<String> names = new TreeSet<>(results.keySet());
            names.removeIf(name -> Objects.equals(results.get(name), other.results.get(name)));
            return names;
        }
    }

    /** Reads everything that an agent reads routinely, with a new adapter. */
    private Observation observe() {
        WatchedSession session = new WatchedSession(WsmanSession.of(Emulated.settings(site.hosts, "HV1")));
        try (HypervHypervisor host = site.over(session, "HV1")) {
            Map<String, Optional<?>> results = new TreeMap<>();
            results.put("poll", attempt(() -> OneMove.guests(host)));
            Optional<HostFacts> facts = attempt(host::facts);
            results.put("memory", facts.map(HostFacts::memory));
            results.put("processors", facts.map(HostFacts::cpus));
            results.put("switches", facts.map(HostFacts::networks));
            results.put("boot time", facts.map(each -> each.bootedAt().isPresent()));
            results.put("free space", attempt(() -> host.freeSpace("C:\\VMs").orElse(0) > 0));
            results.put(
                    "reception",
                    attempt(() -> host.migration()
                            .examine(Emulated.spec(new VmId("other"), 1 << 20, ""), StoragePlan.NONE)
                            .objections()));
            addSurvey(results, attempt(() -> EstateFixture.management(host).survey(true)));
            for (HostAspect aspect : HostAspect.values()) {
                Optional<List<HealthLevel>> levels = attempt(() -> host.inspect(aspect, Set.of(VM)).stream()
                        .map(HostFinding::level)
                        .filter(level -> level != HealthLevel.HEALTHY)
                        .toList());
                // A probe reports a failed part as a warning.
                Optional<List<HealthLevel>> complete = levels.filter(all -> !all.contains(HealthLevel.WARNING));
                results.put("probe " + aspect, complete);
                if (aspect == HostAspect.DISKS) {
                    results.put("disk failure", levels.map(all -> all.contains(HealthLevel.CRITICAL)));
                }
            }
            Map<String, Object> values = new TreeMap<>();
            results.forEach((name, value) -> values.put(name, value.isPresent() ? value.get() : FAILED));
            return new Observation(values, attempt(() -> warnings(host)).orElse(FAILED), session.asked());
        }
    }

    private static void addSurvey(Map<String, Optional<?>> results, Optional<Survey> survey) {
        Optional<HostedVm> vm = survey.map(each -> each.vms().get(0));
        results.put(
                "VM",
                vm.map(each -> List.of(
                        each.definition(),
                        each.cpus(),
                        each.disks(),
                        each.traits().isKnown(),
                        each.traits().mobilityLimits())));
        results.put("networks", vm.map(HostedVm::networks));
        results.put("devices", vm.map(HostedVm::devices));
        results.put("guest name", vm.map(HostedVm::guestName));
        for (Need.Kind kind : Need.Kind.values()) {
            results.put(
                    kind.name(),
                    survey.map(each -> List.of(
                            each.abilities().offers().getOrDefault(kind, Set.of()),
                            each.vms().get(0).traits().needs().stream()
                                    .filter(need -> need.kind() == kind)
                                    .toList())));
        }
    }

    private static String warnings(HypervHypervisor host) {
        return host.inspect(HostAspect.SETTINGS, Set.of()).stream()
                .map(HostFinding::text)
                .collect(Collectors.joining("\n"));
    }

    private static <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (HypervisorException | CimException e) {
            return Optional.empty();
        }
    }
}
