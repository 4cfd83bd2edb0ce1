package io.drover.model.vm;

import io.drover.model.text.Printable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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
        boolean isReplicaServer)
        implements ReplicationBuilder.With {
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
                false);
    }

    /** Returns what can still be said once this description is out of date. */
    public Replication outdated() {
        return unknown(role).withPeer(peer).withInterval(interval);
    }
}
