package io.drover.codec;

import com.google.protobuf.Timestamp;
import io.drover.model.Labelled;
import io.drover.model.event.OutageCause;
import io.drover.model.history.DecidedFailover;
import io.drover.model.history.GuestRun;
import io.drover.model.history.HostLog;
import io.drover.model.history.Lapse;
import io.drover.model.history.LostGuest;
import io.drover.model.history.Outage;
import io.drover.model.history.RecordedOutages;
import io.drover.model.history.Shift;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ListHostOutagesResponse;
import io.drover.proto.v1.VmNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts the history of availability to its messages, which are also its files, and back. */
public final class HistoryCodec {
    private HistoryCodec() {}

    public static io.drover.proto.v1.StoredShift toProto(Shift shift) {
        io.drover.proto.v1.StoredShift.Builder message = io.drover.proto.v1.StoredShift.newBuilder()
                .setSince(Times.toProto(shift.since()))
                .setUntil(Times.toProto(shift.until()))
                .setConfirmedUntil(Times.toProto(shift.confirmedUntil()))
                .setTracksRemovals(shift.tracksRemovals())
                .addAllLapses(shift.lapses().stream().map(HistoryCodec::toProto).toList())
                .addAllRuns(runs(shift.logged()))
                .addAllLosses(losses(shift.logged()))
                .addAllFailovers(
                        shift.failovers().stream().map(HistoryCodec::toProto).toList());
        shift.members().ifPresent(vms -> message.setMembers(VmNames.newBuilder().addAllVms(vms)));
        shift.added().forEach((vm, at) -> message.putAdded(vm, Times.toProto(at)));
        shift.removed().forEach((vm, at) -> message.putRemoved(vm, Times.toProto(at)));
        return message.build();
    }

    public static Shift fromProto(io.drover.proto.v1.StoredShift message) {
        Instant until = Times.fromProto(message.getUntil());
        return new Shift(
                Times.fromProto(message.getSince()),
                until,
                time(message.hasConfirmedUntil(), message.getConfirmedUntil()).orElse(until),
                message.hasMembers() ? Optional.of(message.getMembers().getVmsList()) : Optional.empty(),
                times(message.getAddedMap()),
                times(message.getRemovedMap()),
                message.getTracksRemovals(),
                message.getLapsesList().stream().map(HistoryCodec::fromProto).toList(),
                log(message.getRunsList(), message.getLossesList()),
                message.getFailoversList().stream().map(HistoryCodec::fromProto).toList());
    }

    public static List<io.drover.proto.v1.GuestRun> runs(HostLog log) {
        return log.runs().stream().map(HistoryCodec::toProto).toList();
    }

    public static List<io.drover.proto.v1.LostGuest> losses(HostLog log) {
        return log.losses().stream().map(HistoryCodec::toProto).toList();
    }

    public static HostLog log(List<io.drover.proto.v1.GuestRun> runs, List<io.drover.proto.v1.LostGuest> losses) {
        return new HostLog(
                runs.stream().map(HistoryCodec::fromProto).toList(),
                losses.stream().map(HistoryCodec::fromProto).toList());
    }

    public static ListHostOutagesResponse toProto(RecordedOutages outages) {
        return ListHostOutagesResponse.newBuilder()
                .addAllOutages(outages.ofLostHosts().stream()
                        .map(HistoryCodec::toProto)
                        .toList())
                .addAllUnplanned(
                        outages.unplanned().stream().map(HistoryCodec::toProto).toList())
                .build();
    }

    public static RecordedOutages fromProto(ListHostOutagesResponse message) {
        return new RecordedOutages(
                message.getUnplannedList().stream().map(HistoryCodec::outage).toList(),
                message.getOutagesList().stream().map(HistoryCodec::outage).toList());
    }

    private static io.drover.proto.v1.Lapse toProto(Outage outage) {
        Lapse lapse = new Lapse(
                outage.vm(),
                outage.since(),
                outage.until(),
                outage.cause(),
                outage.host(),
                outage.backOn(),
                Optional.empty());
        return toProto(lapse).toBuilder().setEnding(outage.ending().label()).build();
    }

    private static Outage outage(io.drover.proto.v1.Lapse message) {
        Lapse lapse = fromProto(message);
        Outage.Ending ending = Labelled.find(Outage.Ending.class, message.getEnding())
                .orElse(lapse.until().isEmpty() ? Outage.Ending.NONE : Outage.Ending.UNKNOWN);
        return new Outage(
                lapse.vm(), lapse.since(), lapse.until(), lapse.cause(), lapse.host(), ending, lapse.backOn());
    }

    private static io.drover.proto.v1.Lapse toProto(Lapse lapse) {
        io.drover.proto.v1.Lapse.Builder message = io.drover.proto.v1.Lapse.newBuilder()
                .setVm(lapse.vm())
                .setSince(Times.toProto(lapse.since()))
                .setCause(lapse.cause().label())
                .setHost(lapse.host())
                .setBackOn(lapse.backOn());
        lapse.until().map(Times::toProto).ifPresent(message::setUntil);
        lapse.hostAliveUntil().map(Times::toProto).ifPresent(message::setHostAliveUntil);
        return message.build();
    }

    private static Lapse fromProto(io.drover.proto.v1.Lapse message) {
        return new Lapse(
                message.getVm(),
                Times.fromProto(message.getSince()),
                time(message.hasUntil(), message.getUntil()),
                cause(message.getCause()),
                message.getHost(),
                message.getBackOn(),
                time(message.hasHostAliveUntil(), message.getHostAliveUntil()));
    }

    private static io.drover.proto.v1.GuestRun toProto(GuestRun run) {
        io.drover.proto.v1.GuestRun.Builder message = io.drover.proto.v1.GuestRun.newBuilder()
                .setVm(run.vm())
                .setSince(Times.toProto(run.since()))
                .setUntil(Times.toProto(run.until()))
                .setEnd(run.end().map(OutageCause::label).orElse(""))
                .setHost(run.host())
                .setGuestId(run.guestId())
                .setDefinition(run.definition());
        run.bootedAt().map(Times::toProto).ifPresent(message::setBootedAt);
        run.earliestStart().map(Times::toProto).ifPresent(message::setEarliestStart);
        run.offSince().map(Times::toProto).ifPresent(message::setOffSince);
        return message.build();
    }

    private static GuestRun fromProto(io.drover.proto.v1.GuestRun message) {
        return new GuestRun(
                message.getVm(),
                Times.fromProto(message.getSince()),
                Times.fromProto(message.getUntil()),
                Optional.of(message.getEnd()).filter(end -> !end.isEmpty()).map(HistoryCodec::cause),
                message.getHost(),
                message.getGuestId(),
                message.getDefinition(),
                time(message.hasBootedAt(), message.getBootedAt()),
                time(message.hasEarliestStart(), message.getEarliestStart()),
                time(message.hasOffSince(), message.getOffSince()));
    }

    private static io.drover.proto.v1.LostGuest toProto(LostGuest loss) {
        io.drover.proto.v1.LostGuest.Builder message = io.drover.proto.v1.LostGuest.newBuilder()
                .setVm(loss.vm())
                .setHost(loss.host())
                .setAt(Times.toProto(loss.at()));
        loss.hostAliveUntil().map(Times::toProto).ifPresent(message::setHostAliveUntil);
        return message.build();
    }

    private static LostGuest fromProto(io.drover.proto.v1.LostGuest message) {
        return new LostGuest(
                message.getVm(),
                message.getHost(),
                Times.fromProto(message.getAt()),
                time(message.hasHostAliveUntil(), message.getHostAliveUntil()));
    }

    private static io.drover.proto.v1.DecidedFailover toProto(DecidedFailover failover) {
        io.drover.proto.v1.DecidedFailover.Builder message = io.drover.proto.v1.DecidedFailover.newBuilder()
                .setVm(failover.vm())
                .setAt(Times.toProto(failover.at()))
                .setHost(failover.host())
                .setHighlyAvailable(failover.wasHighlyAvailable())
                .setToReplica(failover.isToReplica())
                .addAllUnreplicatedDisks(failover.unreplicatedDisks());
        failover.hostLostAt().map(Times::toProto).ifPresent(message::setHostLostAt);
        failover.safeUntil().map(Times::toProto).ifPresent(message::setSafeUntil);
        return message.build();
    }

    private static DecidedFailover fromProto(io.drover.proto.v1.DecidedFailover message) {
        return new DecidedFailover(
                message.getVm(),
                Times.fromProto(message.getAt()),
                message.getHost(),
                time(message.hasHostLostAt(), message.getHostLostAt()),
                message.getHighlyAvailable(),
                message.getToReplica(),
                time(message.hasSafeUntil(), message.getSafeUntil()),
                message.getUnreplicatedDisksList());
    }

    /** A cause that only a newer release knows is read as unknown time. */
    private static OutageCause cause(String label) {
        return Labelled.find(OutageCause.class, label).orElse(OutageCause.UNSEEN);
    }

    private static Optional<Instant> time(boolean isPresent, Timestamp time) {
        return isPresent ? Optional.of(Times.fromProto(time)) : Optional.empty();
    }

    private static Map<String, Instant> times(Map<String, Timestamp> byVm) {
        return byVm.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, each -> Times.fromProto(each.getValue())));
    }
}
