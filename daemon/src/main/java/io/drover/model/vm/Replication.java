package io.drover.model.vm;

import io.drover.model.text.Printable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One copy of a VM in Hyper-V Replica, as its host last described it.
 *
 * @param peer the server that has the other copy; empty if unknown
 * @param interval the time between two copies; zero if unknown
 * @param age the time since the last copy arrived, by the host's clock; empty if none has, or it is unknown
 * @param excludedDisks the paths of the disks that are not replicated
 * @param diskSizes the sizes of the other disks in bytes, ascending; empty unless all are known
 * @param switches the virtual switches that this copy is configured to use
 * @param isReplicaServer whether its host is known to accept replication
 * @param isExtended whether this copy sends or receives extended replication
 * @param isExtendedReplica whether it receives it, as the replica of a replica
 * @param hasTestCopy whether it has a test failover that Drover did not begin
 * @param isClusterRole whether a Windows failover cluster manages this copy
 * @param arrivedAt when the last copy arrived, by the host's clock; present whenever {@code age} is
 * @param dataAge a replica has all that was written longer ago than this; empty if that is unknown. The node derives it
 *     from successive arrivals, so a survey leaves it empty
 * @param hypervisorHealth Hyper-V's own assessment, which covers up to twelve hours
 * @param startupMemory the bytes that this copy starts with; 0 if unknown
 * @param processors how many this copy has; 0 if unknown
 */
@RecordBuilder
public record Replication(
        ReplicationRole role,
        ReplicationState state,
        String peer,
        Duration interval,
        Optional<Duration> age,
        List<String> excludedDisks,
        List<Long> diskSizes,
        List<String> switches,
        boolean isReplicaServer,
        StartAction startAction,
        boolean isExtended,
        boolean isExtendedReplica,
        boolean hasTestCopy,
        boolean isClusterRole,
        Optional<Instant> arrivedAt,
        Optional<Duration> dataAge,
        ReplicationHealth hypervisorHealth,
        long startupMemory,
        int processors)
        implements ReplicationBuilder.With {
    private static final Pattern HOST = Pattern.compile("[\\p{L}\\p{N}_.:%\\[\\]-]*");

    public Replication {
        peer = Printable.line(peer);
        excludedDisks = excludedDisks.stream().map(Printable::line).toList();
        diskSizes = diskSizes.stream().sorted().toList();
        switches = List.copyOf(switches);
    }

    /** Describes a copy of which only the role is known. */
    public static Replication unknown(ReplicationRole role) {
        return new Replication(
                role,
                ReplicationState.UNKNOWN,
                "",
                Duration.ZERO,
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                false,
                StartAction.UNKNOWN,
                false,
                false,
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                ReplicationHealth.UNKNOWN,
                0,
                0);
    }

    /** Returns whether the other copy is with a service such as Azure Site Recovery, whose name is that of no host. */
    public boolean isWithService() {
        return !HOST.matcher(peer).matches();
    }

    /** Returns what can still be said once this description is out of date. */
    public Replication outdated() {
        return unknown(role).withPeer(peer).withInterval(interval);
    }

    /** Returns the key under which hosts report the copies of a VM. */
    public static String keyOf(VmSpec vm) {
        return vm.hypervisorId().toUpperCase(Locale.ROOT);
    }
}
