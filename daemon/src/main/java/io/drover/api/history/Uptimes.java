package io.drover.api.history;

import io.drover.model.Labelled;
import io.drover.model.OutageCause;
import io.drover.model.TimeOrder;
import io.drover.platform.messages.Times;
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
import java.util.stream.Stream;

/** Sums watches up for each VM. What no watch covers is unknown. Pure. */
public final class Uptimes {
    /** A VM that is found down after no longer a gap counts as down from its beginning: an election takes seconds. */
    static final Duration BRIDGED = Duration.ofMinutes(1);

    private static final int OUTAGES_MAX = 100;

    private final List<Stretch> gaps = new ArrayList<>();
    private final Map<String, List<Stretch>> lapses = new HashMap<>();
    private final Map<String, Instant> added = new HashMap<>();
    private final Instant since;
    private final Instant until;
    private final Instant lastSeen;
    private final ZoneId zone;

    private record Stretch(Instant from, Instant to, OutageCause cause, String host) {
        Stretch between(Instant first, Instant last) {
            return new Stretch(first, last, cause, host);
        }

        Duration within(Instant first, Instant last) {
            return TimeOrder.longer(
                    Duration.ZERO, Duration.between(TimeOrder.later(from, first), TimeOrder.earlier(to, last)));
        }
    }

    /**
     * Reads watches, of which there must be at least one, and each only once.
     *
     * @param since the period begins then, or with the first watch if that is later
     * @param zone where months begin
     */
    public Uptimes(Collection<Watch> watches, Instant since, Instant until, ZoneId zone) {
        List<Watch> inOrder = watches.stream()
                .sorted(Comparator.comparing(watch -> Times.fromProto(watch.getSince())))
                .toList();
        Instant seen = Times.fromProto(inOrder.get(0).getSince());
        this.since = TimeOrder.later(since, seen);
        this.until = until;
        this.zone = zone;
        for (Watch watch : inOrder) {
            noteGap(seen, Times.fromProto(watch.getSince()));
            read(watch, seen);
            seen = TimeOrder.later(seen, Times.fromProto(watch.getUntil()));
        }
        noteGap(seen, until);
        this.lastSeen = seen;
    }

    private void noteGap(Instant from, Instant to) {
        if (to.isAfter(from)) {
            gaps.add(new Stretch(from, to, OutageCause.UNSEEN, ""));
        }
    }

    private void read(Watch watch, Instant seenBefore) {
        watch.getAddedMap().forEach((vm, at) -> added.put(vm, Times.fromProto(at)));
        boolean isBridged = !Times.fromProto(watch.getSince()).isAfter(seenBefore.plus(BRIDGED));
        for (Lapse lapse : watch.getLapsesList()) {
            OutageCause cause =
                    Labelled.find(OutageCause.class, lapse.getCause()).orElse(OutageCause.UNSEEN);
            Instant from = Times.fromProto(lapse.getSince());
            lapses.computeIfAbsent(lapse.getVm(), vm -> new ArrayList<>())
                    .add(new Stretch(
                            isBridged && lapse.getSince().equals(watch.getSince())
                                    ? TimeOrder.earlier(seenBefore, from)
                                    : from,
                            Times.fromProto(lapse.hasUntil() ? lapse.getUntil() : watch.getUntil()),
                            cause,
                            lapse.getHost()));
        }
    }

    public Instant since() {
        return since;
    }

    public Instant until() {
        return until;
    }

    public VmAvailability of(String vm) {
        Instant first = TimeOrder.earlier(until, TimeOrder.later(since, added.getOrDefault(vm, since)));
        List<Stretch> stretches = joined(lapses.getOrDefault(vm, List.of()));
        VmAvailability.Builder answer = VmAvailability.newBuilder().setVm(vm).setAll(sum(stretches, first, until));
        for (YearMonth month = YearMonth.from(first.atZone(zone));
                start(month).isBefore(until);
                month = month.plusMonths(1)) {
            answer.addMonths(sum(
                            stretches,
                            TimeOrder.later(first, start(month)),
                            TimeOrder.earlier(until, start(month.plusMonths(1))))
                    .setMonth(month.toString()));
        }
        List<Stretch> outages = stretches.stream()
                .filter(each ->
                        each.cause != OutageCause.UNSEEN && !each.to.isBefore(first) && each.from.isBefore(until))
                .toList();
        outages.stream()
                .skip(Math.max(0, outages.size() - OUTAGES_MAX))
                .map(this::outage)
                .forEach(answer::addOutages);
        return answer.build();
    }

    private Instant start(YearMonth month) {
        return month.atDay(1).atStartOfDay(zone).toInstant();
    }

    /** Joins what the end of a watch has cut apart, so that no two overlap. */
    private static List<Stretch> joined(List<Stretch> parts) {
        List<Stretch> joined = new ArrayList<>();
        for (Stretch next :
                parts.stream().sorted(Comparator.comparing(Stretch::from)).toList()) {
            int end = joined.size() - 1;
            Stretch before = joined.isEmpty() ? null : joined.get(end);
            if (before == null || next.from.isAfter(before.to)) {
                joined.add(next);
                continue;
            }
            Instant to = TimeOrder.later(before.to, next.to);
            if (before.cause == OutageCause.UNSEEN && next.cause == OutageCause.HOST_LOST) {
                joined.set(end, next.between(before.from, to));
            } else if (before.cause == next.cause || (isUnplanned(before) && isUnplanned(next))) {
                joined.set(end, before.between(before.from, to));
            } else {
                joined.add(next.between(before.to, to));
            }
        }
        return joined;
    }

    private static boolean isUnplanned(Stretch stretch) {
        return stretch.cause != OutageCause.UNSEEN && !stretch.cause.isPlanned();
    }

    private Uptime.Builder sum(List<Stretch> stretches, Instant first, Instant last) {
        Duration planned = length(stretches.stream().filter(each -> each.cause.isPlanned()), first, last);
        Duration unplanned = length(stretches.stream().filter(Uptimes::isUnplanned), first, last);
        Duration unknown = length(stretches.stream().filter(each -> each.cause == OutageCause.UNSEEN), first, last);
        for (Stretch gap : gaps) {
            if (!gap.within(first, last).isZero()) {
                unknown = unknown.plus(gap.within(first, last))
                        .minus(length(
                                stretches.stream(), TimeOrder.later(first, gap.from), TimeOrder.earlier(last, gap.to)));
            }
        }
        Duration up =
                Duration.between(first, last).minus(planned).minus(unplanned).minus(unknown);
        Uptime.Builder sum = Uptime.newBuilder()
                .setUp(Times.toProto(up))
                .setPlanned(Times.toProto(planned))
                .setUnplanned(Times.toProto(unplanned))
                .setUnknown(Times.toProto(unknown));
        long wanted = up.plus(unplanned).toMillis();
        return wanted == 0 ? sum : sum.setShare((double) up.toMillis() / wanted);
    }

    private static Duration length(Stream<Stretch> stretches, Instant first, Instant last) {
        return stretches.map(each -> each.within(first, last)).reduce(Duration.ZERO, Duration::plus);
    }

    private VmOutage outage(Stretch stretch) {
        return VmOutage.newBuilder()
                .setSince(Times.toProto(stretch.from))
                .setLength(Times.toProto(Duration.between(stretch.from, stretch.to)))
                .setOngoing(stretch.to.equals(lastSeen))
                .setPlanned(stretch.cause.isPlanned())
                .setCause(stretch.cause.label())
                .setWhy(stretch.cause.text())
                .setHost(stretch.host)
                .build();
    }
}
