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
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/** Sums watches up for each VM. Does no I/O. Not thread-safe. */
public final class Uptimes {
    private final WatchIndex index;
    private final List<WatchIndex.Head> watches;
    private final List<PeriodMap.Part<DownReason>> gaps;
    private final Set<String> current;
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
        this(WatchIndex.of(watches), current, since, until, zone);
    }

    /** The same for an index, which must not change while this is used. */
    Uptimes(WatchIndex index, Set<String> current, Instant since, Instant until, ZoneId zone) {
        this.index = index;
        this.watches = index.watches();
        this.current = current;
        current.forEach(index::vm);
        Instant seen = watches.get(0).since();
        this.since = TimeOrder.later(since, seen);
        this.until = until;
        this.zone = zone;
        PeriodMap<DownReason> unwatched = new PeriodMap<>();
        Instant confirmed = seen;
        for (WatchIndex.Head watch : watches) {
            // Only a watch that continues the previous one knows what became of that one's last seconds.
            if (!watch.since().equals(seen)) {
                unwatched.put(confirmed, watch.since(), DownReason.UNKNOWN);
            }
            seen = TimeOrder.later(seen, watch.until());
            confirmed = TimeOrder.later(confirmed, watch.confirmedUntil());
        }
        unwatched.put(until.isAfter(seen.plus(Watcher.GAP_MAX)) ? confirmed : seen, until, DownReason.UNKNOWN);
        this.gaps = unwatched.parts();
        this.lastSeen = seen;
    }

    public Instant since() {
        return since;
    }

    public Instant until() {
        return until;
    }

    /** Returns the VMs that are in the cluster now or were during the period, sorted by name. */
    public List<String> vms() {
        return index.names().stream()
                .filter(vm -> current.contains(vm)
                        || !membership(vm).parts(since, until).isEmpty())
                .toList();
    }

    private PeriodMap<Boolean> membership(String vm) {
        return VmMemberships.of(index.vm(vm), watches, current.contains(vm));
    }

    /** Returns up to this many of the latest outages that failed hosts have caused before the end of the period. */
    List<Lapse> hostOutages(int limit) {
        Queue<Lapse> latest = new PriorityQueue<>(
                Comparator.comparingLong(lapse -> lapse.getSince().getSeconds()));
        for (String vm : index.names()) {
            for (PeriodMap.Part<DownReason> part : hostOutagesOf(vm)) {
                if (part.from().isBefore(until)) {
                    latest.add(lapse(vm, part));
                }
                if (latest.size() > limit) {
                    latest.remove();
                }
            }
        }
        return latest.stream()
                .sorted(Comparator.comparing(Lapse::getVm, NameOrder::compare))
                .toList();
    }

    /** Returns each outage from the loss of its host on, even if the VM was paused or hung before. */
    private List<PeriodMap.Part<DownReason>> hostOutagesOf(String vm) {
        PeriodMap<DownReason> lost = new PeriodMap<>();
        for (PeriodMap.Part<DownReason> part : downtime(vm).parts()) {
            DownReason first = lost.before(part.from()).orElse(part.value());
            if (first.cause() == OutageCause.HOST_LOST && part.value().cause().isUnplanned()) {
                lost.put(part.from(), part.to(), first);
            }
        }
        return lost.parts();
    }

    private Lapse lapse(String vm, PeriodMap.Part<DownReason> part) {
        Lapse.Builder lapse = Lapse.newBuilder()
                .setVm(vm)
                .setSince(Times.toProto(part.from()))
                .setCause(part.value().cause().label())
                .setHost(part.value().host());
        return (part.to().isBefore(lastSeen) ? lapse.setUntil(Times.toProto(part.to())) : lapse).build();
    }

    /** Returns a VM's months, and at most the given number of its latest outages. */
    public VmAvailability of(String vm, int outagesMax) {
        PeriodMap<DownReason> down = downtime(vm);
        PeriodMap<Boolean> membership = membership(vm);
        VmAvailability.Builder answer = VmAvailability.newBuilder()
                .setVm(vm)
                .setRemoved(!current.contains(vm))
                .setAll(sum(membership, down, since, until));
        for (YearMonth month = YearMonth.from(since.atZone(zone));
                start(month).isBefore(until);
                month = month.plusMonths(1)) {
            Instant from = TimeOrder.later(since, start(month));
            Instant to = TimeOrder.earlier(until, start(month.plusMonths(1)));
            if (!membership.parts(from, to).isEmpty()) {
                answer.addMonths(sum(membership, down, from, to).setMonth(month.toString()));
            }
        }
        List<VmOutage> outages = membership.parts().stream()
                .flatMap(member -> joined(down.parts(member.from(), member.to())).parts().stream())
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
        return sum(membership(vm), downtime(vm), TimeOrder.later(since, from), TimeOrder.earlier(until, to))
                .build();
    }

    private Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    /** Returns a timeline that has no value where the VM was up. */
    private PeriodMap<DownReason> downtime(String vm) {
        return index.vm(vm).downtime(gaps, this::resolve);
    }

    private PeriodMap<DownReason> resolve(List<VmHistory.Entry> entries) {
        PeriodMap<DownReason> down = new PeriodMap<>();
        PeriodMap<DownReason> presumed = new PeriodMap<>();
        List<GuestRun> runs = new ArrayList<>();
        gaps.forEach(gap -> down.put(gap.from(), gap.to(), gap.value()));
        for (int i = 0; i < entries.size(); i++) {
            VmHistory.Entry entry = entries.get(i);
            boolean isContinued = i + 1 < entries.size() && entries.get(i + 1).continues(entry);
            if (entry.fact() instanceof GuestRun run) {
                runs.add(run.toBuilder()
                        .setSince(Times.toProto(entry.since()))
                        .setUntil(Times.toProto(entry.until()))
                        .build());
            } else if (entry.fact() instanceof Lapse lapse && !isContinued) {
                down.put(entry.since(), entry.until(), DownReason.of(lapse.getCause(), lapse.getHost()));
                if (lapse.getPresumedDown()) {
                    presumed.put(entry.since(), entry.until(), new DownReason(OutageCause.HOST_LOST, lapse.getHost()));
                }
            }
        }
        new UnseenTime(down, presumed, runs).resolve();
        return down;
    }

    /** Joins the consecutive parts of each outage, which keeps its first cause and host. */
    private static PeriodMap<DownReason> joined(List<PeriodMap.Part<DownReason>> parts) {
        PeriodMap<DownReason> outages = new PeriodMap<>();
        for (PeriodMap.Part<DownReason> part : parts) {
            OutageCause cause = part.value().cause();
            outages.put(
                    part.from(),
                    part.to(),
                    outages.before(part.from())
                            .filter(first ->
                                    first.cause() == cause || (first.cause().isUnplanned() && cause.isUnplanned()))
                            .orElse(part.value()));
        }
        return outages;
    }

    private static Uptime.Builder sum(
            PeriodMap<Boolean> membership, PeriodMap<DownReason> down, Instant from, Instant to) {
        Duration up = Duration.ZERO;
        Duration planned = Duration.ZERO;
        Duration unplanned = Duration.ZERO;
        Duration unknown = Duration.ZERO;
        for (PeriodMap.Part<Boolean> member : membership.parts(from, to)) {
            up = up.plus(member.length());
            for (PeriodMap.Part<DownReason> part : down.parts(member.from(), member.to())) {
                up = up.minus(part.length());
                if (part.value().isUnknown()) {
                    unknown = unknown.plus(part.length());
                } else if (part.value().cause().isPlanned()) {
                    planned = planned.plus(part.length());
                } else {
                    unplanned = unplanned.plus(part.length());
                }
            }
        }
        Uptime.Builder sum = Uptime.newBuilder()
                .setUp(Times.toProto(up))
                .setPlanned(Times.toProto(planned))
                .setUnplanned(Times.toProto(unplanned))
                .setUnknown(Times.toProto(unknown));
        long wanted = up.plus(unplanned).toMillis();
        return wanted == 0 ? sum : sum.setShare((double) up.toMillis() / wanted);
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
