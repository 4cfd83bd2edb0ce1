package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.OutageCause;
import io.drover.model.Phase;
import io.drover.model.TimeOrder;
import io.drover.model.VmFailure;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Watch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns a coordinator's views into {@link Watch}es. It does no I/O, and is used by one thread. */
public final class Watcher {
    /** Looks that are further apart leave a gap that nobody has seen. */
    private static final Duration BREAK = Duration.ofSeconds(5);

    /** The voters copy the whole watch again and again, so it is kept small. */
    private static final Duration LENGTH_MAX = Duration.ofDays(1);

    private static final int ENDED_MAX = 500;

    /** A planned outage is no longer so if the VM has been waiting to start for this long. */
    private static final Duration START_TIME = Duration.ofMinutes(2);

    private final Map<VmId, Known> vms = new HashMap<>();
    private final List<Lapse> ended = new ArrayList<>();
    private final Map<String, Timestamp> added = new HashMap<>();
    private Instant since = Instant.MIN;
    private Instant last = Instant.MIN;
    private long epoch = -1;

    /** One VM at the last look. */
    private static final class Known {
        private Optional<Open> lapse = Optional.empty();
        private Optional<VmFailure> lastFailure = Optional.empty();
        private Optional<OutageCause> intent = Optional.empty();
        private Instant intendedAt = Instant.MIN;
        private Instant migratingAt = Instant.MIN;

        /** Its host and that host's report, when the VM last worked. */
        private Optional<Sight> lastAtWork = Optional.empty();
    }

    private record Sight(NodeId host, Instant at) {}

    private record Open(Instant since, OutageCause cause, String host) {
        Lapse.Builder of(VmId vm) {
            return Lapse.newBuilder()
                    .setVm(vm.value())
                    .setSince(Times.toProto(since))
                    .setCause(cause.label())
                    .setHost(host);
        }
    }

    /** Takes the next view, and returns its watch so far; empty while the coordinator has yet to hear the hosts. */
    public Optional<Watch> look(ClusterView view) {
        if (NodeStates.isSettling(view)) {
            return Optional.empty();
        }
        boolean isFirst = view.epoch() != epoch
                || view.now().isAfter(last.plus(BREAK))
                || view.now().isBefore(last);
        if (isFirst) {
            vms.clear();
            begin(view.now());
        } else if (view.now().isAfter(since.plus(LENGTH_MAX)) || ended.size() > ENDED_MAX) {
            begin(last);
        }
        epoch = view.epoch();
        last = view.now();
        vms.keySet().retainAll(view.vms().keySet());
        view.vms().values().forEach(vm -> follow(vm, view, isFirst));
        return Optional.of(watch());
    }

    private void begin(Instant at) {
        since = at;
        ended.clear();
        added.clear();
        vms.values().forEach(known -> known.lapse = known.lapse.map(open -> new Open(at, open.cause, open.host)));
    }

    private void follow(VmRecord vm, ClusterView view, boolean isFirst) {
        Optional<VmFailure> failure = vm.failures().isEmpty()
                ? Optional.empty()
                : Optional.of(vm.failures().get(vm.failures().size() - 1));
        Known known = vms.get(vm.id());
        if (known == null) {
            known = new Known();
            vms.put(vm.id(), known);
            // What has failed just before this watch explains how the VM is found.
            known.lastFailure = failure.filter(old -> old.at().isBefore(last.minus(Uptimes.BRIDGED)));
            if (!isFirst) {
                added.put(vm.id().value(), Times.toProto(last));
                intend(known, Optional.of(OutageCause.STOPPED));
            }
        }
        intend(known, VmWork.intent(vm, view));
        Optional<VmFailure> news = failure.equals(known.lastFailure) ? Optional.empty() : failure;
        known.lastFailure = failure;
        known.migratingAt = vm.phase() instanceof Phase.Migrating ? last : known.migratingAt;
        // The record of a move's end may be ahead of the hosts' reports.
        boolean hasJustMoved = known.migratingAt.plus(NodeStates.SILENCE).isAfter(last);
        Optional<OutageCause> lack = VmWork.lack(vm, view)
                .filter(cause -> !hasJustMoved || (cause != OutageCause.NOT_STARTED && cause != OutageCause.PAUSED));
        // A crash and its restart may both fall between two looks.
        if (news.isPresent() && !(isFirst && lack.isEmpty())) {
            failed(vm, known, news.get());
        }
        if (lack.isEmpty()) {
            close(vm.id(), known, last);
            known.lastAtWork = vm.phase()
                    .node()
                    .flatMap(view::node)
                    .flatMap(host -> host.heard().map(heard -> new Sight(host.id(), heard.at())));
        } else {
            lacks(vm, known, lack.get());
        }
    }

    private void intend(Known known, Optional<OutageCause> intent) {
        if (intent.isPresent()) {
            known.intent = intent;
            known.intendedAt = last;
        } else if (last.isAfter(known.intendedAt.plus(START_TIME))) {
            known.intent = Optional.empty();
        }
    }

    private void failed(VmRecord vm, Known known, VmFailure failure) {
        known.intent = Optional.empty();
        OutageCause cause = failure.isFailover()
                ? OutageCause.HOST_LOST
                : failure.isHeldUp() ? OutageCause.STORAGE : OutageCause.CRASHED;
        Optional<Open> open = known.lapse;
        if (open.isEmpty() || open.get().cause.isPlanned()) {
            open(vm, known, cause);
        } else if (open.get().cause == OutageCause.NOT_STARTED
                || (open.get().cause == OutageCause.UNSEEN && isOutageSince(open.get(), cause))) {
            known.lapse = Optional.of(new Open(open.get().since, cause, open.get().host));
        }
    }

    /** A VM that is found down went down when it was seen last, unless that is long ago and its host has lived on. */
    private boolean isOutageSince(Open unseen, OutageCause cause) {
        return cause == OutageCause.HOST_LOST
                || (!cause.isPlanned() && !last.isAfter(unseen.since.plus(Uptimes.BRIDGED)));
    }

    private void lacks(VmRecord vm, Known known, OutageCause found) {
        Optional<Open> open = known.lapse;
        boolean isTakenFromHost = !(vm.phase() instanceof Phase.Placed)
                && open.map(before -> before.cause == OutageCause.UNSEEN).orElse(known.lastAtWork.isPresent());
        OutageCause cause = found == OutageCause.NOT_STARTED
                ? known.intent.orElse(isTakenFromHost ? OutageCause.HOST_LOST : found)
                : found;
        if (open.isPresent() && open.get().cause == OutageCause.UNSEEN && isOutageSince(open.get(), cause)) {
            known.lapse = Optional.of(new Open(open.get().since, cause, open.get().host));
        } else if (open.isEmpty() || !goesOn(open.get().cause, cause)) {
            open(vm, known, cause);
        }
    }

    /** A VM that has worked until now counts as down from the last report that said so. */
    private void open(VmRecord vm, Known known, OutageCause cause) {
        Optional<Sight> before = known.lastAtWork.filter(sight -> known.lapse.isEmpty());
        close(vm.id(), known, last);
        known.lapse = Optional.of(new Open(
                TimeOrder.later(since, before.map(Sight::at).orElse(last)),
                cause,
                before.map(Sight::host).or(vm.phase()::node).map(NodeId::value).orElse("")));
    }

    /** An unplanned outage keeps its first cause. A VM that is down stays so while its host is not heard. */
    private static boolean goesOn(OutageCause before, OutageCause now) {
        return before == now
                || now == OutageCause.UNSEEN
                || (before != OutageCause.UNSEEN && !before.isPlanned() && !now.isPlanned());
    }

    private void close(VmId vm, Known known, Instant at) {
        known.lapse.ifPresent(open -> {
            ended.add(open.of(vm).setUntil(Times.toProto(at)).build());
            if (open.cause != OutageCause.UNSEEN && known.intendedAt.isBefore(at)) {
                known.intent = Optional.empty();
            }
        });
        known.lapse = Optional.empty();
    }

    private Watch watch() {
        Watch.Builder watch = Watch.newBuilder()
                .setSince(Times.toProto(since))
                .setUntil(Times.toProto(last))
                .addAllLapses(ended)
                .putAllAdded(added);
        vms.forEach((vm, known) -> known.lapse.ifPresent(open -> watch.addLapses(open.of(vm))));
        return watch.build();
    }
}
