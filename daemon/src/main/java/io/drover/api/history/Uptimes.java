package io.drover.api.history;

import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import io.drover.model.text.NameOrder;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.GuestRun;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Uptime;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import io.drover.proto.v1.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Sums watches up for each VM. Does no I/O. Not thread-safe. */
public final class Uptimes {
    private final PeriodMap<DownReason> gaps = new PeriodMap<>();
    private final Map<String, List<PeriodMap.Part<Lapse>>> lapses = new HashMap<>();
    private final Map<String, List<GuestRun>> runs = new HashMap<>();
    private final VmMemberships memberships;
    private final Instant since;
    private final Instant until;
    private final Instant lastSeen;
    private final ZoneId zone;

    /**
     * Reads watches, of which there must be at least one, and each only once.
     *
     * @param current the VMs that are in the cluster now
     * @param since the period begins then, or with the first watch if that is later
     * @param zone where months begin
     */
    public Uptimes(Collection<Watch> watches, Set<String> current, Instant since, Instant until, ZoneId zone) {
        List<Watch> inOrder = watches.stream()
                .sorted(Comparator.comparing(watch -> Times.fromProto(watch.getSince())))
                .toList();
        Instant seen = Times.fromProto(inOrder.get(0).getSince());
        this.since = TimeOrder.later(since, seen);
        this.until = until;
        this.zone = zone;
        this.memberships = new VmMemberships(inOrder, current);
        Instant confirmed = seen;
        for (Watch watch : inOrder) {
            Instant start = Times.fromProto(watch.getSince());
            // Only a watch that continues the previous one knows what became of that one's last seconds.
            if (!start.equals(seen)) {
                gaps.put(confirmed, start, DownReason.UNKNOWN);
            }
            read(watch);
            seen = TimeOrder.later(seen, Times.fromProto(watch.getUntil()));
            confirmed = TimeOrder.later(
                    confirmed,
                    Times.fromProto(watch.hasConfirmedUntil() ? watch.getConfirmedUntil() : watch.getUntil()));
        }
        gaps.put(until.isAfter(seen.plus(Watcher.GAP_MAX)) ? confirmed : seen, until, DownReason.UNKNOWN);
        this.lastSeen = seen;
    }

    private void read(Watch watch) {
        for (Lapse lapse : watch.getLapsesList()) {
            Instant end = Times.fromProto(lapse.hasUntil() ? lapse.getUntil() : watch.getUntil());
            lapses.computeIfAbsent(lapse.getVm(), vm -> new ArrayList<>())
                    .add(new PeriodMap.Part<>(Times.fromProto(lapse.getSince()), end, lapse));
        }
        watch.getRunsList()
                .forEach(run -> runs.computeIfAbsent(run.getVm(), vm -> new ArrayList<>())
                        .add(run));
    }

    public Instant since() {
        return since;
    }

    public Instant until() {
        return until;
    }

    /** Returns the VMs that are in the cluster now or were during the period, sorted by name. */
    public List<String> vms() {
        return memberships.names().stream()
                .filter(vm -> !memberships.isRemoved(vm) || wasMember(vm, since, until))
                .sorted(NameOrder::compare)
                .toList();
    }

    private boolean wasMember(String vm, Instant from, Instant to) {
        return !memberships.of(vm).parts(from, to).isEmpty();
    }

    /** Returns a VM's months, and at most the given number of its latest outages. */
    public VmAvailability of(String vm, int outagesMax) {
        PeriodMap<DownReason> down = downtime(vm);
        VmAvailability.Builder answer = VmAvailability.newBuilder()
                .setVm(vm)
                .setRemoved(memberships.isRemoved(vm))
                .setAll(sum(vm, down, since, until));
        for (YearMonth month = YearMonth.from(since.atZone(zone));
                start(month).isBefore(until);
                month = month.plusMonths(1)) {
            Instant from = TimeOrder.later(since, start(month));
            Instant to = TimeOrder.earlier(until, start(month.plusMonths(1)));
            if (wasMember(vm, from, to)) {
                answer.addMonths(sum(vm, down, from, to).setMonth(month.toString()));
            }
        }
        List<VmOutage> outages = memberships.of(vm).parts().stream()
                .flatMap(member -> down.parts(member.from(), member.to()).stream())
                .filter(part -> !part.value().isUnknown()
                        && part.to().isAfter(since)
                        && part.from().isBefore(until))
                .map(this::outage)
                .toList();
        int omitted = Math.max(0, outages.size() - outagesMax);
        return answer.setOmittedOutages(omitted)
                .addAllOutages(outages.subList(omitted, outages.size()))
                .build();
    }

    /** Returns how a VM spent a part of the period. */
    public Uptime between(String vm, Instant from, Instant to) {
        return sum(vm, downtime(vm), TimeOrder.later(since, from), TimeOrder.earlier(until, to))
                .build();
    }

    private Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    /** Returns a timeline that has no value where the VM was up. */
    private PeriodMap<DownReason> downtime(String vm) {
        PeriodMap<DownReason> down = new PeriodMap<>();
        PeriodMap<DownReason> presumed = new PeriodMap<>();
        gaps.parts().forEach(gap -> down.put(gap.from(), gap.to(), gap.value()));
        for (PeriodMap.Part<Lapse> part : lapses.getOrDefault(vm, List.of())) {
            Lapse lapse = part.value();
            down.put(part.from(), part.to(), DownReason.of(lapse.getCause(), lapse.getHost()));
            if (lapse.getPresumedDown()) {
                presumed.put(part.from(), part.to(), new DownReason(OutageCause.HOST_LOST, lapse.getHost()));
            }
        }
        new UnseenTime(down, presumed, runs.getOrDefault(vm, List.of())).resolve();
        // An outage keeps its first cause and host.
        for (PeriodMap.Part<DownReason> part : down.parts()) {
            OutageCause cause = part.value().cause();
            down.before(part.from())
                    .filter(first -> first.cause() == cause || (first.cause().isUnplanned() && cause.isUnplanned()))
                    .ifPresent(first -> down.put(part.from(), part.to(), first));
        }
        return down;
    }

    private Uptime.Builder sum(String vm, PeriodMap<DownReason> down, Instant from, Instant to) {
        List<PeriodMap.Part<Boolean>> member = memberships.of(vm).parts(from, to);
        List<PeriodMap.Part<DownReason>> parts = member.stream()
                .flatMap(each -> down.parts(each.from(), each.to()).stream())
                .toList();
        Duration planned = length(parts, each -> each.cause().isPlanned());
        Duration unplanned = length(parts, each -> each.cause().isUnplanned());
        Duration unknown = length(parts, DownReason::isUnknown);
        Duration up =
                length(member, each -> true).minus(planned).minus(unplanned).minus(unknown);
        Uptime.Builder sum = Uptime.newBuilder()
                .setUp(Times.toProto(up))
                .setPlanned(Times.toProto(planned))
                .setUnplanned(Times.toProto(unplanned))
                .setUnknown(Times.toProto(unknown));
        long wanted = up.plus(unplanned).toMillis();
        return wanted == 0 ? sum : sum.setShare((double) up.toMillis() / wanted);
    }

    private static <T> Duration length(List<PeriodMap.Part<T>> parts, Predicate<T> counts) {
        return parts.stream()
                .filter(part -> counts.test(part.value()))
                .map(PeriodMap.Part::length)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private VmOutage outage(PeriodMap.Part<DownReason> part) {
        OutageCause cause = part.value().cause();
        return VmOutage.newBuilder()
                .setSince(Times.toProto(part.from()))
                .setLength(Times.toProto(part.length()))
                .setOngoing(!part.to().isBefore(lastSeen))
                .setPlanned(cause.isPlanned())
                .setCause(cause.label())
                .setWhy(cause.text())
                .setHost(part.value().host())
                .build();
    }
}
