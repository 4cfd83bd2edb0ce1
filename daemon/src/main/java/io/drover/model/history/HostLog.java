package io.drover.model.history;

import io.drover.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * What one host has seen, by its own clock. It needs no coordinator and no quorum.
 *
 * @param losses the roles that went down with other hosts while this one had no quorum
 */
public record HostLog(List<GuestRun> runs, List<LostGuest> losses) {
    public static final HostLog EMPTY = new HostLog(List.of(), List.of());

    public HostLog {
        runs = List.copyOf(runs);
        losses = List.copyOf(losses);
    }

    /** Returns the entries that an earlier copy of this log lacks. */
    public HostLog without(HostLog earlier) {
        Set<GuestRun> knownRuns = Set.copyOf(earlier.runs);
        Set<LostGuest> knownLosses = Set.copyOf(earlier.losses);
        return new HostLog(
                runs.stream().filter(run -> !knownRuns.contains(run)).toList(),
                losses.stream().filter(loss -> !knownLosses.contains(loss)).toList());
    }

    /** Returns this log as another node keeps it: with the host's name, and by a clock that is ahead by so much. */
    public HostLog receivedFrom(NodeId host, Duration offset) {
        return new HostLog(
                runs.stream()
                        .map(run -> run.shifted(offset).withHost(host.value()))
                        .toList(),
                losses.stream().map(loss -> loss.shifted(offset)).toList());
    }
}
