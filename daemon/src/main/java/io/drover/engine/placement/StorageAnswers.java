package io.drover.engine.placement;

import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Shares;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmTraits;
import io.drover.model.windows.VolumeState;
import io.drover.model.windows.WindowsCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Answers the conditions of {@link MoveRule} about a VM's files. Pure. */
final class StorageAnswers {

    private StorageAnswers() {}

    static MoveAnswer localFiles(MoveQuestion move, Host host) {
        if (!move.isByDrover()) {
            return move.facts()
                    .map(facts -> leftBehind(move, facts.storage(), MoveObstacles::localFile)
                            .and(leftBehind(move, facts.traits().localParents(), MoveObstacles::localFile)))
                    .orElseGet(() -> move.unread("its configuration"));
        }
        VmTraits traits = move.vm().traits();
        HostAbilities target = host.abilities();
        Optional<Obstacle> lack =
                traits.carriedBytes() > 0 ? target.lackOfRoom(traits.carriedBytes()) : Optional.empty();
        if (lack.isEmpty() && traits.isKnown() && !move.isAtHomeOn(host)) {
            lack = move.has(MobilityLimit.LOCAL_FILES)
                    ? Optional.of(Obstacles.pinned(move.vm().id(), MobilityLimit.LOCAL_FILES, traits.host()))
                    : missingParent(traits, target);
        }
        return lack.isPresent() ? MoveAnswer.no(host, lack.get()) : move.ifDescribed();
    }

    private static Optional<Obstacle> missingParent(VmTraits traits, HostAbilities target) {
        for (String parent : traits.localParents()) {
            if (target.access(parent) == DiskAccess.MISSING) {
                return Optional.of(Obstacles.noParentDisk(parent));
            }
        }
        return Optional.empty();
    }

    /** Drover ejects such an image before a start, and never from a running guest. */
    static MoveAnswer localImage(MoveQuestion move) {
        if (!move.isOnHyperv() || (move.isByDrover() && move.kind() != MoveKind.LIVE)) {
            return MoveAnswer.YES;
        }
        return move.facts()
                .map(facts -> leftBehind(move, facts.localImages(), MoveObstacles::localImage))
                .orElseGet(() -> move.unread("its configuration"));
    }

    /** Finds a path that is neither on a share nor on a disk of the role's own group. */
    private static MoveAnswer leftBehind(MoveQuestion move, List<String> paths, Function<String, Obstacle> obstacle) {
        boolean sharesVolumes = move.mover() != MoveQuestion.Standalone.PERSON;
        List<String> local = paths.stream()
                .filter(path -> !Shares.isShared(path) || !(sharesVolumes || path.startsWith("\\\\")))
                .toList();
        for (String path : local) {
            if (!(move.mover() instanceof MoveQuestion.Cluster role)) {
                return MoveAnswer.no(obstacle.apply(path));
            } else if (role.disks().isEmpty()) {
                return MoveAnswer.notChecked(RoleObstacles.unread("the disks of its role", role.trouble()));
            } else if (!role.disks().get().holds(path)) {
                return MoveAnswer.no(obstacle.apply(path));
            }
        }
        return MoveAnswer.YES;
    }

    static MoveAnswer reach(MoveQuestion move, Host host) {
        HostAbilities target = host.abilities();
        if (move.isByDrover()) {
            Optional<String> lost = target.lostStorage(move.vm());
            return lost.isPresent()
                    ? MoveAnswer.no(host, Obstacles.noStorage(lost.get()))
                    : target.doubtOfShares(move.vm())
                            .map(doubt -> MoveAnswer.doubted(host.id(), doubt))
                            .orElse(MoveAnswer.YES);
        }
        MoveAnswer answer = move.ifDescribed();
        for (String path : move.facts().map(MoveFacts.Vm::storage).orElse(List.of())) {
            answer = answer.and(reachOf(path, move, host));
        }
        return answer;
    }

    /** Only agents look at file shares, so without their looks no reading shows whether a host reaches one. */
    private static MoveAnswer reachOf(String path, MoveQuestion move, Host host) {
        Optional<WindowsCluster.Volume> volume = move.mover() instanceof MoveQuestion.Cluster role
                ? role.volumes().apply(host.abilities().computer(), path)
                : Optional.empty();
        if (volume.isEmpty()) {
            return host.abilities().reach(path).isLost()
                    ? MoveAnswer.no(host, Obstacles.noStorage(path))
                    : MoveAnswer.YES;
        } else if (volume.get().state() == VolumeState.UNKNOWN) {
            return MoveAnswer.unread(host, "the volume " + volume.get().name());
        }
        return volume.get().state().isUsable()
                ? MoveAnswer.YES
                : MoveAnswer.no(host, Obstacles.noStorage(volume.get().name()));
    }

    static MoveAnswer pause(MoveQuestion move) {
        return move.source()
                .flatMap(MoveQuestion.Source::guest)
                .map(guest -> guest.vitals() == Vitals.STALLED
                        ? MoveAnswer.no(MoveObstacles.pausedForStorage())
                        : MoveAnswer.YES)
                .orElseGet(() -> move.unread("its state"));
    }
}
