package io.drover.hyperv.management;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.guests.AllSettings;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.ReplicationCodes;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.wsman.CimException;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the state of Hyper-V Replica. A host without replicated VMs is not queried. Blocks; thread-safe. */
final class ReplicationReader {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationReader.class);

    private static final CimQuery RELATIONSHIPS = CimQuery.of(
            CimNamespace.VIRTUALIZATION,
            "SELECT InstanceID,ReplicationState,LastReplicationTime FROM Msvm_ReplicationRelationship");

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

    private record Answers(
            Map<String, CimInstance> relationships,
            Map<String, CimInstance> settings,
            boolean isReplicaServer,
            Optional<Instant> now) {}

    ReplicationReader(HostCalls calls, Lookups<Long> diskSizes) {
        this.calls = calls;
        this.diskSizes = diskSizes;
    }

    /** Returns the replicated VMs and replicas by GUID. An error makes their state unknown, and is not thrown. */
    Map<String, Replication> read(List<SystemFacts> systems, AllSettings vms, Map<String, Set<String>> switches) {
        List<SystemFacts> replicated = systems.stream()
                .filter(system -> system.replicationRole() != ReplicationRole.NONE
                        && system.replicationRole() != ReplicationRole.TEST)
                .toList();
        if (replicated.isEmpty()) {
            return Map.of();
        }
        Optional<Answers> answers = attempt(this::query);
        Map<String, Replication> found = new HashMap<>();
        for (SystemFacts system : replicated) {
            String guid = system.guid();
            answers.flatMap(host -> attempt(
                            () -> describe(system, host, vms.disksById(guid), switches.getOrDefault(guid, Set.of()))))
                    .orElseGet(() -> Optional.of(Replication.unknown(system.replicationRole())))
                    .ifPresent(copy -> found.put(guid, copy));
        }
        return found;
    }

    private static <T> Optional<T> attempt(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (CimException e) {
            LOG.debug("cannot read the state of Hyper-V Replica: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private Answers query() {
        return new Answers(
                byVm(RELATIONSHIPS),
                byVm(SETTINGS),
                calls.listOrThrow(SERVICE).stream()
                        .anyMatch(row -> row.bool("RecoveryServerEnabled").orElse(false)),
                calls.listOrThrow(CLOCK).stream().findFirst().flatMap(row -> row.instant("LocalDateTime")));
    }

    /** Leaves out extended replication, whose IDs end in 1. */
    private Map<String, CimInstance> byVm(CimQuery query) {
        Map<String, CimInstance> rows = new HashMap<>();
        for (CimInstance row : calls.listOrThrow(query)) {
            String id = row.text("InstanceID").orElse("");
            if (!id.endsWith("\\1")) {
                rows.put(Inventory.guidOf(id), row);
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
        return Optional.of(new Replication(
                role,
                ReplicationCodes.state(relationship),
                settings.text(role.isReplica() ? "PrimaryConnectionPoint" : "RecoveryConnectionPoint")
                        .orElse(""),
                Duration.ofSeconds(settings.uint16("ReplicationInterval").orElse(0)),
                host.now().flatMap(now -> age(relationship, now)),
                excluded,
                sizes.contains(0L) ? List.of() : sizes,
                List.copyOf(switches),
                host.isReplicaServer(),
                StartAction.UNKNOWN,
                false,
                false,
                Optional.empty(),
                Optional.empty()));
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
