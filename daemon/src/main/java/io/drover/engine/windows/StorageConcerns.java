package io.drover.engine.windows;

import io.drover.model.Finding;
import io.drover.model.report.Space;
import io.drover.model.settings.Signal;
import io.drover.model.text.SizeText;
import io.drover.model.text.Summaries;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the virtual disks and the pool of Storage Spaces Direct. Pure. */
record StorageConcerns(WindowsPicture picture) {

    Stream<Finding<ConcernKind>> all() {
        return Stream.of(
                        named(
                                PartState.VIRTUAL_DISK_INACCESSIBLE,
                                ConcernKind.STORAGE_INACCESSIBLE,
                                PartLabels.virtualDisks()),
                        named(PartState.POOL_READ_ONLY, ConcernKind.STORAGE_INACCESSIBLE, PartLabels.pool()),
                        lackOfRedundancy(),
                        lostDisks(),
                        named(
                                        PartState.POOL_DISK_IN_MAINTENANCE,
                                        ConcernKind.DISKS_LEFT_IN_MAINTENANCE,
                                        PartLabels.maintenanceMode())
                                .filter(_ -> absentNodes().isEmpty()),
                        warning(),
                        lackOfSpace())
                .flatMap(Optional::stream);
    }

    private Optional<Finding<ConcernKind>> lackOfRedundancy() {
        List<ObservedPart> damaged = picture.parts(Signal.STORAGE).stream()
                .filter(part -> part.state().lacksRedundancy())
                .toList();
        if (damaged.isEmpty()) {
            return Optional.empty();
        }
        List<ObservedPart> disks = picture.parts(PartState.VIRTUAL_DISK_DEGRADED);
        String why = "the storage of " + picture.cluster().name() + " lacks redundancy"
                + (disks.isEmpty() ? "" : " on " + names(disks)) + progress(damaged);
        boolean isLasting = damaged.stream().map(ObservedPart::state).anyMatch(picture::isLasting);
        return Optional.of(kindOfLack()
                .found(PartLabels.storage(), why, isLasting)
                .withPeer(onlyCause().orElse("")));
    }

    private ConcernKind kindOfLack() {
        if (isOnCourse(SignalReport.Course.STALLED)) {
            return ConcernKind.REPAIR_STALLED;
        }
        boolean isExplained =
                (isOnCourse(SignalReport.Course.AFTER_PAUSE) && !isOnCourse(SignalReport.Course.AFTER_ABSENCE))
                        || absentNodes().stream().anyMatch(node -> node.state().isOut());
        return isExplained && !predatesPause() ? ConcernKind.REDUNDANCY_REDUCED : ConcernKind.REDUNDANCY_LOST;
    }

    /** An agent that has just started cannot know that, so one that does decides. */
    private boolean predatesPause() {
        return absentNodes().stream().noneMatch(node -> node.state().isOut())
                && picture.reports(Signal.STORAGE)
                        .anyMatch(report -> report.course() == SignalReport.Course.CHANGING
                                && report.lasting().stream().anyMatch(PartState::lacksRedundancy));
    }

    /**
     * Returns the paused node whose own disks are out. Its reboot takes nothing more away, and only its resume can end the
     * lack. A repair that runs meanwhile is that of other disks.
     */
    private Optional<String> onlyCause() {
        List<WindowsCluster.Node> absent = absentNodes();
        return absent.size() == 1 && areDisksOut() && !picture.has(PartState.REPAIR_RUNNING) && !predatesPause()
                ? Optional.of(absent.get(0))
                        .filter(node -> node.state().isPaused())
                        .map(WindowsCluster.Node::name)
                : Optional.empty();
    }

    /** Only a reading shows that. The latest readings count; while there is none, the unknown pool holds a reboot up. */
    private boolean areDisksOut() {
        boolean isRead = picture.trouble(Signal.POOL).isEmpty();
        return picture.reports(Signal.POOL)
                .map(SignalReport::reading)
                .filter(reading -> reading.isComplete() || !isRead)
                .flatMap(reading -> reading.parts().stream())
                .anyMatch(part -> part.state() == PartState.POOL_DISK_IN_MAINTENANCE);
    }

    private String progress(List<ObservedPart> damaged) {
        List<WindowsCluster.Node> absent = absentNodes();
        if (!absent.isEmpty() && !picture.has(PartState.REPAIR_RUNNING)) {
            WindowsCluster.Node node = absent.get(0);
            return " while " + node.name() + " is "
                    + (node.state().isPaused() ? "paused" : node.state().text()) + doubt(node);
        } else if (damaged.stream().allMatch(part -> part.state() == PartState.VIRTUAL_DISK_DEGRADED)) {
            return ", and no repair is listed";
        }
        // Members read at different moments, and may list one repair as waiting and as running.
        long left = damaged.stream()
                .filter(part -> part.state() != PartState.VIRTUAL_DISK_DEGRADED)
                .collect(Collectors.toMap(
                        ObservedPart::name, part -> Math.max(0, part.totalBytes() - part.usedBytes()), Math::min))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
        return ", and its repair has " + (left == 0 ? "not ended" : SizeText.format(left) + " left");
    }

    /** Returns why a node's pause does not explain all lack of redundancy, as a clause; empty if it does. */
    private String doubt(WindowsCluster.Node node) {
        if (!node.state().isPaused() || absentNodes().size() > 1) {
            return "";
        } else if (isOnCourse(SignalReport.Course.AFTER_ABSENCE)) {
            return ", and no repair has been seen since another node was away";
        }
        return areDisksOut() ? "" : ", and no disk has been read as in maintenance mode";
    }

    /** A pool stays healthy until its last byte is allocated. Fixed virtual disks are meant to fill all but a reserve. */
    private Optional<Finding<ConcernKind>> lackOfSpace() {
        long disk = picture.parts(PartState.POOL_DISK_LARGEST).stream()
                .mapToLong(ObservedPart::totalBytes)
                .max()
                .orElse(0);
        List<ObservedPart> thin = picture.parts(PartState.VIRTUAL_DISK_THIN);
        return Stream.of(PartState.POOL_HEALTHY, PartState.POOL_WARNING)
                .flatMap(state -> picture.parts(state).stream())
                .map(pool -> new Space(pool.usedBytes(), pool.totalBytes()))
                .filter(space -> space.totalBytes() > 0
                        && (space.totalBytes() - space.usedBytes() < disk || (!thin.isEmpty() && space.isNearlyFull())))
                .findFirst()
                .map(space -> (thin.isEmpty() ? ConcernKind.POOL_WITHOUT_RESERVE : ConcernKind.POOL_FULL)
                        .found(
                                PartLabels.poolSpace(),
                                "the storage pool of " + picture.cluster().name() + " has " + space.left()
                                        + (thin.isEmpty()
                                                ? ", which is too little to repair the loss of a disk; add disks, or"
                                                        + " remove a volume"
                                                : ", and the VMs on the thin "
                                                        + (thin.size() == 1 ? "volume " : "volumes ") + names(thin)
                                                        + " pause when it is full"),
                                true));
    }

    /** Windows does not always say whose disk it is. Any node that is out may then explain it. */
    private Optional<Finding<ConcernKind>> lostDisks() {
        List<String> out = absentNodes().stream()
                .filter(node -> node.state().isOut())
                .map(WindowsCluster.Node::name)
                .toList();
        List<ObservedPart> lost = picture.parts(PartState.POOL_DISK_LOST).stream()
                .filter(disk -> out.stream().noneMatch(node -> disk.nodes().isEmpty() || disk.has(node)))
                .toList();
        return named(lost, ConcernKind.POOL_DISK_LOST, PartLabels.poolDisks());
    }

    private Optional<Finding<ConcernKind>> warning() {
        boolean isExplained = lackOfRedundancy().isPresent()
                || picture.has(PartState.POOL_DISK_LOST)
                || picture.has(PartState.POOL_DISK_IN_MAINTENANCE);
        return named(PartState.POOL_DISK_WARNING, ConcernKind.POOL_WARNING, PartLabels.poolHealth())
                .or(() -> named(PartState.POOL_WARNING, ConcernKind.POOL_WARNING, PartLabels.poolHealth())
                        .filter(_ -> !isExplained))
                .filter(Finding::isLasting);
    }

    private Optional<Finding<ConcernKind>> named(PartState state, ConcernKind kind, String part) {
        return named(picture.parts(state), kind, part);
    }

    private Optional<Finding<ConcernKind>> named(List<ObservedPart> parts, ConcernKind kind, String part) {
        return parts.stream()
                .map(ObservedPart::state)
                .findFirst()
                .map(state -> kind.found(
                        part,
                        "the storage of " + picture.cluster().name() + " reports " + state.part()
                                + (parts.size() == 1 ? " " : "s ") + names(parts) + " as " + words(state),
                        picture.isLasting(state)));
    }

    private static String words(PartState state) {
        return switch (state) {
            case POOL_WARNING, POOL_DISK_WARNING -> "not healthy";
            case POOL_DISK_LOST -> "failed or out of contact";
            case POOL_DISK_IN_MAINTENANCE -> "in maintenance mode, although no node is paused";
            default -> state.words();
        };
    }

    private boolean isOnCourse(SignalReport.Course course) {
        return picture.courses(Signal.STORAGE).anyMatch(course::equals);
    }

    private List<WindowsCluster.Node> absentNodes() {
        return picture.cluster().nodes().stream()
                .filter(node -> node.state() != WindowsNodeState.UP)
                .toList();
    }

    private static String names(List<ObservedPart> parts) {
        return Summaries.names(parts.stream().map(ObservedPart::name).toList());
    }
}
