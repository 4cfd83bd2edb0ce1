package io.drover.engine.coordinator.view;

import io.drover.engine.windows.Clearance;
import io.drover.engine.windows.RoleFit;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.Finding;
import io.drover.model.Grade;
import io.drover.model.settings.Signal;
import io.drover.model.update.RollingUpdate;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.PartState;
import io.drover.model.windows.Ruling;
import java.util.List;
import java.util.Optional;

/**
 * What a host's turn of a rolling update has to wait for in its Windows failover cluster. For the host whose turn it is,
 * only readings that began at the present {@linkplain ReadingOrders occasion} show that all is well. Reasons are worded to
 * follow "because". Pure.
 */
public final class WindowsTurn {
    /** The signals that can hold a reboot up. */
    private static final List<Signal> DECISIVE = List.of(Signal.WITNESS, Signal.NETWORKS, Signal.STORAGE, Signal.POOL);

    private final WindowsHost host;
    private final Optional<RollingUpdate.Stage> stage;
    private final String occasion;
    private final Optional<WindowsPicture> picture;
    private final Optional<Clearance> clearance;

    public WindowsTurn(WindowsHost host) {
        this.host = host;
        occasion = ReadingOrders.occasion(host.view());
        stage = host.view()
                .settings()
                .rollingUpdateRun()
                .filter(run -> !occasion.isEmpty() && run.isAt(host.host().id()))
                .map(RollingUpdate::stage);
        picture = host.windows()
                .of(host.host())
                .map(host.windows()::picture)
                .map(all -> stage.isPresent() ? all.at(occasion) : all);
        clearance = picture.map(known -> Clearance.of(known, WindowsClusters.nameOf(host.host())));
    }

    /** Returns why the host must not be drained, updated or rebooted now. */
    public Optional<String> holdup() {
        return refusal().or(this::awaitedReading);
    }

    /** Returns whether the {@link #holdup} is only that something is not known yet. */
    public boolean awaitsReading() {
        return refusal().isEmpty() && awaitedReading().isPresent();
    }

    private Optional<String> refusal() {
        return host.absence().or(() -> whyNotDown(Grade.NO)).or(this::unexplainedDisks);
    }

    /** Before 2022 a drain takes no disks out, and Windows does not say whose are. Only the host's own command can explain them. */
    private Optional<String> unexplainedDisks() {
        return picture.filter(_ -> stage.equals(Optional.of(RollingUpdate.Stage.DRAINING)))
                .filter(known ->
                        known.has(PartState.SPACES_DIRECT_BEFORE_2022) && known.has(PartState.POOL_DISK_IN_MAINTENANCE))
                .map(_ -> "pool disks are in maintenance mode before its command has run, and may be those of"
                        + " another node");
    }

    private Optional<String> awaitedReading() {
        return picture.filter(known -> stage.isPresent() && !isReadAgain(known))
                .map(known -> "its Windows cluster is being read again")
                .or(() -> whyNotDown(Grade.NOT_CHECKED))
                .or(() -> unsettled().filter(_ -> stage.equals(Optional.of(RollingUpdate.Stage.WAITING))));
    }

    /** Only the host itself reads where its roles may run, which matters until its drain begins. */
    private boolean isReadAgain(WindowsPicture known) {
        return DECISIVE.stream().allMatch(signal -> known.isRead(signal, occasion))
                && (!stage.equals(Optional.of(RollingUpdate.Stage.WAITING))
                        || known.hasRead(WindowsClusters.nameOf(host.host()), Signal.OWNERS, occasion));
    }

    private Optional<String> whyNotDown(Grade grade) {
        return clearance
                .map(Clearance::mayGoDown)
                .filter(ruling -> ruling.grade() == grade)
                .flatMap(Ruling::why);
    }

    /** Returns why the storage is not known to be whole again after the host's resume. */
    public Optional<String> awaitedRepair() {
        return clearance.stream()
                .flatMap(known -> known.concerns().stream())
                .filter(concern -> concern.kind().lacksRedundancy())
                .map(Finding::text)
                .findFirst()
                .or(() -> picture.flatMap(known -> known.trouble(Signal.STORAGE))
                        .map(trouble -> "its storage could not be checked: " + trouble))
                .or(this::unsettled)
                .filter(_ -> stage.equals(Optional.of(RollingUpdate.Stage.RETURNING)));
    }

    private Optional<String> unsettled() {
        return picture.filter(known -> !known.isSettled())
                .map(known -> "a repair of its storage may be about to begin");
    }

    /** Returns a role with which no drain could complete. The memory of the other nodes is Windows' to judge, by trying. */
    public Optional<RoleFit> futility() {
        return clearance.stream()
                .flatMap(known -> known.roles().stream())
                .filter(fit -> !fit.role().state().isAtRest())
                .filter(fit -> fit.concern()
                        .filter(concern -> concern.kind() == ConcernKind.ROLE_PINNED)
                        .isPresent())
                .filter(fit -> host.view()
                        .vm(fit.role().vm())
                        .filter(vm -> vm.spec().stopForMaintenance())
                        .isEmpty())
                .findFirst();
    }
}
