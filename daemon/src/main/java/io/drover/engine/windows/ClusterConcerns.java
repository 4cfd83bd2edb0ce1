package io.drover.engine.windows;

import io.drover.model.Finding;
import io.drover.model.report.Space;
import io.drover.model.settings.Signal;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the concerns of a whole Windows failover cluster. Those of its roles are {@link RoleFit}'s. Pure. */
public record ClusterConcerns(WindowsPicture picture) {

    /** Returns them with those first that explain others. */
    public List<Finding<ConcernKind>> all() {
        return Stream.of(
                        nodes(),
                        new StorageConcerns(picture).all(),
                        quorum(),
                        volumes(),
                        new NetworkConcerns(picture).all(),
                        groups(),
                        unknownSignals())
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Finding<ConcernKind>> nodes() {
        return cluster().nodes().stream().flatMap(node -> {
            String part = PartLabels.node(node.name());
            String name = part + " of its Windows cluster";
            if (node.state().isOut()) {
                return Stream.of(ConcernKind.NODE_OUT.found(
                        part, name + " is " + node.state().text(), true));
            }
            boolean isExpected = picture.pausedByDrover().stream().anyMatch(node.name()::equalsIgnoreCase);
            return node.state().isPaused() && !isExpected
                    ? Stream.of(ConcernKind.NODE_PAUSED.found(part, name + " was paused outside Drover", true))
                    : Stream.empty();
        });
    }

    private Stream<Finding<ConcernKind>> quorum() {
        Stream<Finding<ConcernKind>> failed = picture.parts(PartState.WITNESS_NOT_ONLINE).stream()
                .map(witness -> {
                    boolean isNeeded = voters(witness)
                                    .filter(node -> !cluster().stateOf(node).isOut())
                                    .count()
                            <= 2;
                    return of(
                            witness,
                            isNeeded ? ConcernKind.NEEDED_WITNESS_FAILED : ConcernKind.WITNESS_FAILED,
                            PartLabels.witness(),
                            "the witness of " + name() + " (" + witness.name() + ") is not online"
                                    + (isNeeded ? ", so the loss or reboot of one node can stop all roles" : ""));
                });
        Stream<Finding<ConcernKind>> missing = picture.parts(PartState.NO_WITNESS).stream()
                .filter(none -> voters(none).count() == 2)
                .map(none -> of(
                        none,
                        ConcernKind.NO_WITNESS,
                        PartLabels.witness(),
                        name() + " has two nodes and no witness, so the failure of one node can stop all roles"));
        Stream<Finding<ConcernKind>> forced = picture.parts(PartState.QUORUM_FORCED).stream()
                .map(part ->
                        of(part, ConcernKind.QUORUM_FORCED, PartLabels.quorum(), name() + " runs with forced quorum"));
        return Stream.of(
                        Stream.concat(failed, missing).limit(1), witnessServer().limit(1), forced.limit(1))
                .flatMap(Function.identity());
    }

    /** A witness that fails together with a node is no third vote. */
    private Stream<Finding<ConcernKind>> witnessServer() {
        List<String> voters = picture.parts(Signal.WITNESS).stream()
                .filter(part ->
                        part.state() == PartState.WITNESS_ONLINE || part.state() == PartState.WITNESS_NOT_ONLINE)
                .limit(1)
                .flatMap(this::voters)
                .toList();
        boolean isNeeded = voters.size() == 2;
        String witness = "the file share witness of " + name();
        Stream<Finding<ConcernKind>> onNode = picture.parts(PartState.WITNESS_ON_NODE).stream()
                .map(share -> (isNeeded ? ConcernKind.NEEDED_WITNESS_ON_NODE : ConcernKind.WITNESS_INSIDE)
                        .found(
                                PartLabels.witnessShare(),
                                witness + " is served by its own node " + Summaries.names(share.nodes())
                                        + (isNeeded ? ", whose loss or reboot can stop all roles" : ""),
                                true)
                        .withPeer(voters.stream()
                                .filter(node -> isNeeded && !share.has(node))
                                .findFirst()
                                .orElse("")));
        Stream<Finding<ConcernKind>> onVm = picture.parts(PartState.WITNESS_ON_VM).stream()
                .map(vm -> (isNeeded ? ConcernKind.NEEDED_WITNESS_ON_VM : ConcernKind.WITNESS_INSIDE)
                        .found(
                                PartLabels.witnessShare(),
                                witness + " is served by its own VM " + vm.name()
                                        + (isNeeded ? ", so the failure of that VM's node can stop all roles" : ""),
                                true)
                        .withPeer(voters.stream()
                                .filter(node -> isNeeded && !vm.has(node))
                                .findFirst()
                                .orElse("")));
        Stream<Finding<ConcernKind>> unknown = picture.parts(PartState.WITNESS_SERVER_UNKNOWN).stream()
                .map(_ -> ConcernKind.SIGNAL_UNKNOWN.found(
                        PartLabels.witnessShare(),
                        "the server of " + witness + " could not be checked: Windows does not name its share",
                        false));
        return Stream.of(onNode, onVm, unknown).flatMap(Function.identity());
    }

    private Stream<String> voters(ObservedPart witness) {
        return witness.nodes().isEmpty()
                ? cluster().nodes().stream().map(WindowsCluster.Node::name)
                : witness.nodes().stream();
    }

    private Stream<Finding<ConcernKind>> volumes() {
        Stream<Finding<ConcernKind>> inaccessible = cluster().volumes().stream()
                .filter(volume -> volume.state() == VolumeState.NO_ACCESS)
                .map(volume -> ConcernKind.VOLUME_WITHOUT_ACCESS.found(
                        PartLabels.volume(volume.name()), withoutAccess(volume.name()), true));
        Stream<Finding<ConcernKind>> full = picture.parts(PartState.VOLUME_SPACE).stream()
                .filter(volume -> new Space(volume.usedBytes(), volume.totalBytes()).isNearlyFull())
                .map(volume -> of(
                        volume,
                        ConcernKind.VOLUME_FULL,
                        PartLabels.spaceOf(volume.name()),
                        "the Cluster Shared Volume " + volume.name() + " of "
                                + cluster().name() + " has " + new Space(volume.usedBytes(), volume.totalBytes()).left()
                                + ", and its VMs pause when it is full"));
        return Stream.concat(inaccessible, full);
    }

    /** Names the nodes that report the loss of a volume, unless no other node is known to reach it. */
    private String withoutAccess(String volume) {
        List<String> nodes = nodesThatFind(volume, VolumeState.NO_ACCESS::equals);
        String what = " no access to the Cluster Shared Volume " + volume + ", so the VMs on it cannot run";
        if (nodes.isEmpty() || nodesThatFind(volume, VolumeState::isUsable).isEmpty()) {
            return name() + " has" + what;
        }
        boolean isOne = nodes.size() == 1;
        return (isOne ? "node " : "the nodes ") + Summaries.names(nodes) + " of " + name() + (isOne ? " has" : " have")
                + what + " there";
    }

    private List<String> nodesThatFind(String volume, Predicate<VolumeState> isWanted) {
        return picture.members().stream()
                .filter(member -> member.volumes().stream()
                        .anyMatch(seen -> seen.name().equals(volume) && isWanted.test(seen.state())))
                .map(WindowsPicture.Member::node)
                .toList();
    }

    private Stream<Finding<ConcernKind>> groups() {
        return picture.parts(PartState.GROUP_FAILED).stream().map(group -> inState(group, ConcernKind.GROUP_FAILED));
    }

    /** Without Storage Spaces Direct the storage and the pool need no query, so they are unknown only if that is too. */
    private Stream<Finding<ConcernKind>> unknownSignals() {
        return Stream.of(Signal.values()).flatMap(signal -> {
            String part = PartLabels.of(signal);
            String unchecked = "the " + signal.subject() + " of " + cluster().name() + " could not be checked: ";
            if (picture.ignored().has(signal)) {
                return Stream.of(ConcernKind.SIGNAL_UNKNOWN.found(
                        part, unchecked + "health.ignoredSignals has " + Words.of(signal), false));
            }
            boolean isNeeded = signal.isSlow()
                    || (signal == Signal.WITNESS && cluster().nodes().size() == 2);
            return picture.trouble(signal).stream()
                    .filter(_ -> signal != Signal.OWNERS)
                    .map(trouble -> (isNeeded ? ConcernKind.NEEDED_SIGNAL_UNKNOWN : ConcernKind.SIGNAL_UNKNOWN)
                            .found(
                                    part,
                                    unchecked + trouble,
                                    picture.courses(signal).anyMatch(SignalReport.Course.UNREADABLE::equals)));
        });
    }

    private Finding<ConcernKind> inState(ObservedPart part, ConcernKind kind) {
        String named = PartLabels.of(part);
        return of(
                part,
                kind,
                named,
                name() + " reports " + named + " as " + part.state().words());
    }

    private Finding<ConcernKind> of(ObservedPart part, ConcernKind kind, String named, String why) {
        return kind.found(named, why, picture.isLasting(part.state()));
    }

    private String name() {
        return "the Windows cluster " + cluster().name();
    }

    private WindowsCluster cluster() {
        return picture.cluster();
    }
}
