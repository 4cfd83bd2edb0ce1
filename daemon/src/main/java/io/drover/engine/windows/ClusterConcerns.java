package io.drover.engine.windows;

import io.drover.model.report.Space;
import io.drover.model.settings.Signal;
import io.drover.model.text.Words;
import io.drover.model.windows.Concern;
import io.drover.model.windows.ConcernKind;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.PartState;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the concerns of a whole Windows failover cluster. Those of its roles are {@link RoleFit}'s. Pure. */
public record ClusterConcerns(WindowsPicture picture) {

    /** Returns them with those first that explain others. */
    public List<Concern> all() {
        return Stream.of(
                        nodes(),
                        new StorageConcerns(picture).all(),
                        quorum(),
                        volumes(),
                        networks(),
                        groups(),
                        unknownSignals())
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Concern> nodes() {
        return cluster().nodes().stream().flatMap(node -> {
            String part = PartLabels.node(node.name());
            String name = part + " of its Windows cluster";
            if (node.state().isOut()) {
                return Stream.of(new Concern(
                        ConcernKind.NODE_OUT, part, name + " is " + node.state().text(), true));
            }
            boolean isExpected = picture.pausedByDrover().stream().anyMatch(node.name()::equalsIgnoreCase);
            return node.state().isPaused() && !isExpected
                    ? Stream.of(new Concern(ConcernKind.NODE_PAUSED, part, name + " was paused outside Drover", true))
                    : Stream.empty();
        });
    }

    private Stream<Concern> quorum() {
        Stream<Concern> failed = picture.parts(PartState.WITNESS_NOT_ONLINE).stream()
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
        Stream<Concern> missing = picture.parts(PartState.NO_WITNESS).stream()
                .filter(none -> voters(none).count() == 2)
                .map(none -> of(
                        none,
                        ConcernKind.NO_WITNESS,
                        PartLabels.witness(),
                        name() + " has two nodes and no witness, so the failure of one node can stop all roles"));
        Stream<Concern> forced = picture.parts(PartState.QUORUM_FORCED).stream()
                .map(part ->
                        of(part, ConcernKind.QUORUM_FORCED, PartLabels.quorum(), name() + " runs with forced quorum"));
        return Stream.concat(Stream.concat(failed, missing).limit(1), forced.limit(1));
    }

    private Stream<String> voters(ObservedPart witness) {
        return witness.nodes().isEmpty()
                ? cluster().nodes().stream().map(WindowsCluster.Node::name)
                : witness.nodes().stream();
    }

    private Stream<Concern> volumes() {
        Stream<Concern> inaccessible = cluster().volumes().stream()
                .filter(volume -> volume.state() == VolumeState.NO_ACCESS)
                .map(volume -> new Concern(
                        ConcernKind.VOLUME_WITHOUT_ACCESS,
                        PartLabels.volume(volume.name()),
                        name() + " has no access to the Cluster Shared Volume " + volume.name()
                                + ", so the VMs on it cannot run",
                        true));
        Stream<Concern> full = picture.parts(PartState.VOLUME_SPACE).stream()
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

    private Stream<Concern> networks() {
        return picture.parts(Signal.NETWORKS).stream().flatMap(part -> switch (part.state()) {
            case NETWORK_DOWN, NETWORK_PARTITIONED -> Stream.of(inState(part, ConcernKind.NETWORK_FAULT));
            case UNUSED_NETWORK_DOWN -> Stream.of(inState(part, ConcernKind.UNUSED_NETWORK_DOWN));
            case INTERFACE_DOWN -> {
                String node = part.nodes().stream().findFirst().orElse("");
                yield !node.isEmpty() && cluster().stateOf(node).isOut()
                        ? Stream.empty()
                        : Stream.of(inState(part, ConcernKind.NETWORK_FAULT).exempting(node));
            }
            default -> Stream.empty();
        });
    }

    private Stream<Concern> groups() {
        return picture.parts(PartState.GROUP_FAILED).stream().map(group -> inState(group, ConcernKind.GROUP_FAILED));
    }

    /** Without Storage Spaces Direct the storage and the pool need no query, so they are unknown only if that is too. */
    private Stream<Concern> unknownSignals() {
        return Stream.of(Signal.values()).flatMap(signal -> {
            String part = PartLabels.of(signal);
            String unchecked = "the " + signal.subject() + " of " + cluster().name() + " could not be checked: ";
            if (picture.ignored().has(signal)) {
                return Stream.of(new Concern(
                        ConcernKind.SIGNAL_UNKNOWN,
                        part,
                        unchecked + "health.ignoredSignals has " + Words.of(signal),
                        false));
            }
            boolean isNeeded = signal.isSlow()
                    || (signal == Signal.WITNESS && cluster().nodes().size() == 2);
            return picture.trouble(signal).stream()
                    .filter(_ -> signal != Signal.OWNERS)
                    .map(trouble -> new Concern(
                            isNeeded ? ConcernKind.NEEDED_SIGNAL_UNKNOWN : ConcernKind.SIGNAL_UNKNOWN,
                            part,
                            unchecked + trouble,
                            picture.courses(signal).anyMatch(SignalReport.Course.UNREADABLE::equals)));
        });
    }

    private Concern inState(ObservedPart part, ConcernKind kind) {
        String named = PartLabels.of(part);
        return of(
                part,
                kind,
                named,
                name() + " reports " + named + " as " + part.state().words());
    }

    private Concern of(ObservedPart part, ConcernKind kind, String named, String why) {
        return new Concern(kind, named, why, picture.isLasting(part.state()));
    }

    private String name() {
        return "the Windows cluster " + cluster().name();
    }

    private WindowsCluster cluster() {
        return picture.cluster();
    }
}
