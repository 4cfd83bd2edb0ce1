package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.AutomaticAction;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.ReplicationCodes;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the state of Hyper-V Replica. A host without replicated VMs is not queried. Blocks; thread-safe. */
final class ReplicationReader {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationReader.class);

    private static final CimQuery RELATIONSHIPS = CimQuery.of(
            CimNamespace.VIRTUALIZATION,
            "SELECT InstanceID,ReplicationState,ReplicationHealth,LastReplicationTime"
                    + " FROM Msvm_ReplicationRelationship");

    /** The batch is small because each included disk may be an embedded instance of several kilobytes. */
    private static final CimQuery SETTINGS = CimQuery.of(
                    CimNamespace.VIRTUALIZATION,
                    "SELECT InstanceID,PrimaryConnectionPoint,RecoveryConnectionPoint,ReplicationInterval,IncludedDisks"
                            + " FROM Msvm_ReplicationSettingData")
            .withBatch(10);

    private static final CimQuery SERVICE = CimQuery.of(
            CimNamespace.VIRTUALIZATION, "SELECT RecoveryServerEnabled FROM Msvm_ReplicationServiceSettingData");
    private static final CimQuery CLOCK =
            CimQuery.of(CimNamespace.CIMV2, "SELECT LocalDateTime FROM Win32_OperatingSystem");

    /** A copy may be dated by the peer's clock. This is the difference that Kerberos tolerates. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    private final HostCalls calls;
    private final Lookups<Long> diskSizes;
    private final Predicate<String> isTesting;
    private volatile Optional<RuntimeException> failure = Optional.empty();

    private record Answers(
            Map<String, CimInstance> relationships,
            Map<String, CimInstance> settings,
            Set<String> extending,
            Set<String> extendedReplicas,
            Map<String, Integer> startActions,
            boolean isReplicaServer,
            Optional<Instant> now) {}

    /** Takes a test for the GUIDs of the replicas that Drover itself is testing. */
    ReplicationReader(HostCalls calls, Lookups<Long> diskSizes, Predicate<String> isTesting) {
        this.isTesting = isTesting;
        this.calls = calls;
        this.diskSizes = diskSizes;
    }

    /** Returns the replicated VMs and replicas by GUID. An error makes their state unknown, and is not thrown. */
    Map<String, Replication> read(
            List<SystemFacts> systems, AllSettings vms, Map<String, Set<String>> switches, Set<String> clusterRoles) {
        List<SystemFacts> replicated = systems.stream()
                .filter(system -> system.replicationRole() != ReplicationRole.NONE
                        && system.replicationRole() != ReplicationRole.TEST)
                .toList();
        if (replicated.isEmpty()) {
            return Map.of();
        }
        Optional<Answers> answers = attempt(this::query);
        boolean hasTests = systems.stream().anyMatch(system -> system.replicationRole() == ReplicationRole.TEST);
        Map<String, Replication> found = new HashMap<>();
        for (SystemFacts system : replicated) {
            String guid = system.guid();
            answers.flatMap(host -> attempt(
                            () -> describe(system, host, vms.disksById(guid), switches.getOrDefault(guid, Set.of()))))
                    .orElseGet(() -> Optional.of(Replication.unknown(system.replicationRole())))
                    .map(copy -> copy.startAction().isImmediate() && vms.isStartDelayed(guid)
                            ? copy.withStartAction(StartAction.DELAYED)
                            : copy)
                    // A host that cannot read a VM's configuration shows defaults in its place.
                    .map(copy -> vms.isReadable(guid)
                            ? copy.withStartupMemory(vms.startupMemory(guid)).withProcessors(vms.processors(guid))
                            : copy.withStartAction(StartAction.UNKNOWN))
                    .map(copy -> copy.withHasTestCopy(hasTests && hasForeignTest(system)))
                    .ifPresent(copy -> found.put(guid, copy.withIsClusterRole(clusterRoles.contains(guid))));
        }
        return Collections.unmodifiableMap(found);
    }

    /** Returns the last error that has left something unknown. */
    Optional<RuntimeException> failure() {
        return failure;
    }

    private boolean hasForeignTest(SystemFacts system) {
        return system.replicationRole() == ReplicationRole.STANDBY
                && attempt(() -> !isTesting.test(system.guid())
                                && !calls.listOrThrow(ReplicationCodes.testCopyOf(system.guid()))
                                        .isEmpty())
                        .orElse(false);
    }

    private <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (CimException | HypervisorException e) {
            LOG.debug("cannot read the state of Hyper-V Replica: {}", e.getMessage());
            failure = Optional.of(e);
            return Optional.empty();
        }
    }

    private Answers query() {
        List<CimInstance> relationships = calls.listOrThrow(RELATIONSHIPS);
        return new Answers(
                byVm(relationships),
                byVm(calls.listOrThrow(SETTINGS)),
                ReplicationCodes.extending(relationships),
                ReplicationCodes.extendedReplicas(calls.listOrThrow(ReplicationCodes.EXTENDED_REPLICAS)),
                attempt(() -> AutomaticAction.START.ofAll(calls)).orElse(Map.of()),
                calls.listOrThrow(SERVICE).stream()
                        .anyMatch(row -> row.bool("RecoveryServerEnabled").orElse(false)),
                calls.listOrThrow(CLOCK).stream().findFirst().flatMap(row -> row.instant("LocalDateTime")));
    }

    /** Leaves out extended replication. */
    private static Map<String, CimInstance> byVm(List<CimInstance> all) {
        Map<String, CimInstance> rows = new HashMap<>();
        for (CimInstance row : all) {
            if (!ReplicationCodes.isOfExtension(row)) {
                rows.put(Inventory.guidOf(row.text("InstanceID").orElse("")), row);
            }
        }
        return rows;
    }

    /** Returns empty for a VM of unknown role that turns out not to be replicated. */
    private Optional<Replication> describe(
            SystemFacts system, Answers host, Map<String, String> disks, Set<String> switches) {
        ReplicationRole role = system.replicationRole();
        CimInstance relationship = host.relationships().get(system.guid());
        CimInstance settings = host.settings().get(system.guid());
        if (role == ReplicationRole.UNKNOWN) {
            boolean isDisabled = relationship == null
                    || relationship.uint16("ReplicationState").orElse(-1) == 0;
            return isDisabled ? Optional.empty() : Optional.of(Replication.unknown(role));
        } else if (relationship == null || settings == null) {
            return Optional.of(Replication.unknown(role));
        }
        List<String> excluded = role.isReplica() ? List.of() : excluded(disks, settings.texts("IncludedDisks"));
        List<Long> sizes = disks.values().stream()
                .filter(disk -> !excluded.contains(disk))
                .map(disk -> diskSizes.get(disk).orElse(0L))
                .toList();
        Optional<Duration> age = host.now().flatMap(now -> age(relationship, now));
        return Optional.of(new Replication(
                role,
                ReplicationCodes.state(relationship),
                settings.text(role.isReplica() ? "PrimaryConnectionPoint" : "RecoveryConnectionPoint")
                        .orElse(""),
                Duration.ofSeconds(settings.uint16("ReplicationInterval").orElse(0)),
                age,
                excluded,
                sizes.contains(0L) ? List.of() : sizes,
                List.copyOf(switches),
                host.isReplicaServer(),
                startAction(host.startActions().getOrDefault(system.guid(), 0)),
                host.extending().contains(system.guid())
                        || host.extendedReplicas().contains(system.guid()),
                host.extendedReplicas().contains(system.guid()),
                false,
                false,
                age.flatMap(known -> relationship.instant("LastReplicationTime")),
                Optional.empty(),
                ReplicationCodes.health(relationship),
                0,
                0));
    }

    private static StartAction startAction(int value) {
        return switch (value) {
            case AutomaticAction.NOTHING -> StartAction.NOTHING;
            case 3 -> StartAction.START_IF_RUNNING;
            case 4 -> StartAction.START;
            default -> StartAction.UNKNOWN;
        };
    }

    private static Optional<Duration> age(CimInstance relationship, Instant now) {
        // "Never" is the start of 1601, which a host may give in its own time zone.
        return relationship
                .instant("LastReplicationTime")
                .filter(at -> at.isAfter(Instant.EPOCH) && at.isBefore(now.plus(CLOCK_SKEW)))
                .map(at ->
                        Duration.ofSeconds(Math.max(0, Duration.between(at, now).toSeconds())));
    }

    /**
     * Microsoft's reference describes an included disk both as an InstanceID and as an embedded instance. Either contains the
     * ID, as does an object path, in which backslashes are doubled.
     */
    static List<String> excluded(Map<String, String> disksById, List<String> included) {
        String all = String.join("\n", included).replace("\\\\", "\\").toUpperCase(Locale.ROOT);
        return disksById.entrySet().stream()
                .filter(disk -> !all.contains(disk.getKey().toUpperCase(Locale.ROOT)))
                .map(Map.Entry::getValue)
                .toList();
    }
}
