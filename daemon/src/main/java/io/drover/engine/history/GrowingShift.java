package io.drover.engine.history;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.Shift;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the entries of the shift that a coordinator is recording. Not thread-safe. */
final class GrowingShift {
    /** The voters copy the whole shift again and again, so it is kept small. */
    private static final int ENTRIES_MAX = 500;

    private final Instant since;
    private final Optional<List<String>> members;
    private final Map<String, Instant> added = new HashMap<>();
    private final Map<String, Instant> removed = new HashMap<>();
    private final List<Lapse> ended = new ArrayList<>();
    private final List<GuestRun> runs = new ArrayList<>();
    private final List<LostGuest> losses = new ArrayList<>();
    private final List<DecidedFailover> failovers = new ArrayList<>();

    GrowingShift(Instant since, Optional<List<String>> members) {
        this.since = since;
        this.members = members;
    }

    Instant since() {
        return since;
    }

    void vmAdded(VmId vm, Instant at) {
        added.put(vm.value(), at);
    }

    void vmRemoved(VmId vm, Instant at) {
        removed.put(vm.value(), at);
    }

    void add(List<Lapse> lapses, HostLog logged, List<DecidedFailover> decided) {
        ended.addAll(lapses);
        runs.addAll(logged.runs());
        losses.addAll(logged.losses());
        failovers.addAll(decided);
    }

    /** Returns whether the next view needs a new shift. Each has room for one addition or removal of a name. */
    boolean isFull(ClusterView next) {
        int entries = ended.size() + runs.size() + losses.size() + failovers.size();
        return entries + members.map(List::size).orElse(0) > ENTRIES_MAX
                || added.keySet().stream().anyMatch(vm -> next.vm(new VmId(vm)).isEmpty())
                || removed.keySet().stream()
                        .anyMatch(vm -> next.vm(new VmId(vm)).isPresent());
    }

    /** Returns the shift so far, with the lapses that have not ended. */
    Shift soFar(Instant until, Instant confirmedUntil, List<Lapse> open) {
        List<Lapse> lapses = Stream.concat(ended.stream(), open.stream()).toList();
        return new Shift(
                since,
                until,
                confirmedUntil,
                members,
                added,
                removed,
                true,
                lapses,
                new HostLog(runs, losses),
                failovers);
    }
}
