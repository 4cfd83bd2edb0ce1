package io.drover.api.history;

import com.google.protobuf.Timestamp;
import io.drover.api.StatusResponses;
import io.drover.codec.HistoryCodec;
import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeHost;
import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.history.GuestLog;
import io.drover.engine.history.ShiftRecorder;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestPoll;
import io.drover.model.vm.GuestStatus;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.StoredShift;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps the history of a {@link ClusterModel}, as its coordinators would. */
public final class RecordedCluster {
    private final ClusterModel cluster;
    private final Map<Timestamp, StoredShift> shifts = new HashMap<>();
    private final Map<NodeId, GuestLog> logs = new HashMap<>();
    private final ShiftRecorder recorder = new ShiftRecorder();

    public RecordedCluster(ClusterModel cluster) {
        this.cluster = cluster;
    }

    public void pass(int ticks) {
        for (int i = 0; i < ticks; i++) {
            cluster.tick();
            recorder.poll(cluster.view(), cluster.now())
                    .map(HistoryCodec::toProto)
                    .ifPresent(shift -> shifts.put(shift.getSince(), shift));
            cluster.hosts().values().stream()
                    .filter(FakeHost::isExecutingAnything)
                    .forEach(this::poll);
            recorder.dueLogs().forEach(host -> fetch(host.value(), log(host)));
        }
    }

    private GuestLog log(NodeId host) {
        return logs.computeIfAbsent(host, id -> new GuestLog(GuestLog.Stored.NOTHING, ""));
    }

    private void poll(FakeHost host) {
        Map<VmId, GuestStatus> guests = new HashMap<>();
        host.report()
                .guests()
                .forEach(guest -> guests.put(guest.vm(), new GuestStatus(guest.vm(), guest.state(), 0, false, "")));
        log(host.id()).add(new GuestPoll(cluster.now(), guests, guests.keySet(), Set.of()), Optional.empty());
    }

    /** The coordinator receives a host's log, whose clock is the same as its own. */
    void fetch(String host, GuestLog log) {
        recorder.addLog(new NodeId(host), log.stored().log(), Duration.ZERO);
    }

    public Uptimes uptimes() {
        Set<String> current = cluster.vms().keySet().stream().map(VmId::value).collect(Collectors.toSet());
        return new Uptimes(StoredShifts.index(shifts.values()), current, Instant.EPOCH, cluster.now(), ZoneOffset.UTC);
    }

    public GetStatusResponse status() {
        ClusterView view = cluster.view();
        return StatusResponses.of(
                        view,
                        key -> Optional.empty(),
                        Validation.of(view),
                        List.of(),
                        uptimes().outages().failovers(),
                        vm -> true)
                .build();
    }
}
