package io.drover.engine.placement;

import io.drover.model.Grade;
import io.drover.model.problem.Doubt;
import io.drover.model.problem.MoveObstacles;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.MoveFacts;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Need;
import io.drover.model.vm.ProcessorVector;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Answers the conditions of {@link MoveRule} about processors, versions, switches, devices and keys. Pure. */
final class HardwareAnswers {

    private HardwareAnswers() {}

    /** A VM needs a maker only while it keeps its memory, which its record may also do for a start. */
    static MoveAnswer processorMaker(MoveQuestion move, Host host) {
        if (!needs(move, Need.Kind.PROCESSOR)) {
            // Where the maker is unread, the features still tell two makers apart.
            return MoveAnswer.YES;
        }
        MoveAnswer answer = offered(move, host, Need.Kind.PROCESSOR, "the maker of the processors");
        return answer.grade() == Grade.NO && !move.isByDrover()
                ? MoveAnswer.no(host, MoveObstacles.otherProcessorMaker())
                : answer;
    }

    /** A guest keeps the features with which it has started, so that two hosts are alike today proves nothing. */
    static MoveAnswer processorFeatures(MoveQuestion move, Host host) {
        if (!move.isOnHyperv() || processorMaker(move, host).grade() == Grade.NO) {
            return MoveAnswer.YES;
        }
        List<ProcessorVector> offered = host.abilities().moveFacts().processor();
        List<ProcessorVector> ofGuest =
                move.facts().map(MoveFacts.Vm::processor).orElse(List.of());
        if (offered.isEmpty()) {
            return MoveAnswer.unread(host, "the processor's features");
        } else if (ofGuest.isEmpty()) {
            return move.unread("its processor's features");
        } else if (ProcessorVector.misfit(ofGuest, offered).isEmpty()) {
            return MoveAnswer.YES;
        }
        // Vectors that do not even fit the host on which the guest runs may be misread, and must not bar every move.
        boolean isPlausible = ProcessorVector.misfit(
                        ofGuest, move.factsOfSource().processor())
                .isEmpty();
        return isPlausible
                ? MoveAnswer.no(host, MoveObstacles.noProcessorFeatures())
                : MoveAnswer.rather(host, MoveObstacles.noProcessorFeatures());
    }

    static MoveAnswer processorCount(MoveQuestion move, Host host) {
        if (move.vm().cpus() > host.cpusPerVm()) {
            return MoveAnswer.no(
                    host, Obstacles.tooFewProcessors(host.cpusPerVm(), move.vm().cpus()));
        }
        return move.isOnHyperv() && host.cpusPerVm() == Integer.MAX_VALUE
                ? MoveAnswer.unread(host, "the number of processors")
                : move.ifDescribed();
    }

    /** Hosts with the same Windows run the same versions, also if Drover has no list of them. */
    static MoveAnswer configurationVersion(MoveQuestion move, Host host) {
        MoveAnswer listed = needs(move, Need.Kind.VERSION)
                ? offered(move, host, Need.Kind.VERSION, "the configuration versions")
                : move.isOnHyperv() ? move.unread("a known configuration version") : MoveAnswer.YES;
        if (listed.grade() != Grade.NOT_CHECKED) {
            return listed;
        }
        String windows = host.abilities().moveFacts().windows();
        return !windows.isEmpty() && windows.equals(move.factsOfSource().windows()) ? MoveAnswer.YES : listed;
    }

    static MoveAnswer switches(MoveQuestion move, Host host) {
        MoveAnswer answer = move.ifDescribed();
        for (String name : move.vm().networks()) {
            answer = answer.and(oneSwitch(move, host, name));
        }
        return answer;
    }

    /** A guest loses nothing by a missing link if its own host lacks that link too. */
    private static MoveAnswer oneSwitch(MoveQuestion move, Host host, String name) {
        if (!host.networks().contains(name)) {
            return host.hasToldResources()
                    ? MoveAnswer.no(host, Obstacles.noSwitch(name, host.id()))
                    : MoveAnswer.unread(host, "the virtual switches");
        } else if (!move.isOnHyperv()) {
            return MoveAnswer.YES;
        }
        Optional<Set<String>> withoutLink = host.abilities().moveFacts().switchesWithoutLink();
        if (withoutLink.isEmpty()) {
            return MoveAnswer.unread(host, "the links of the virtual switches");
        }
        boolean isLost = withoutLink.get().contains(name)
                && !move.factsOfSource().switchesWithoutLink().orElse(Set.of()).contains(name);
        return isLost ? MoveAnswer.rather(host, MoveObstacles.noLink(name)) : MoveAnswer.YES;
    }

    static MoveAnswer hostDevice(MoveQuestion move, Host host) {
        MoveAnswer answer = move.ifDescribed();
        if (move.has(MobilityLimit.PASS_THROUGH_DISK)) {
            answer = answer.and(passThroughDisks(move, host));
        }
        if (move.has(MobilityLimit.ASSIGNED_DEVICE)) {
            answer = answer.and(pinned(move, host, MobilityLimit.ASSIGNED_DEVICE));
        }
        if (move.has(MobilityLimit.ROLE) && move.isByDrover()) {
            answer = answer.and(pinned(move, host, MobilityLimit.ROLE));
        }
        // Only a Windows cluster is known to live migrate a VM that shares a disk.
        boolean sharesDisk = move.has(MobilityLimit.SHARED_DISK) && !(move.mover() instanceof MoveQuestion.Cluster);
        return sharesDisk && move.kind() == MoveKind.LIVE
                ? answer.and(MoveAnswer.no(MoveObstacles.tied(MobilityLimit.SHARED_DISK)))
                : answer;
    }

    /** A disk that is a resource of the role moves with it. */
    private static MoveAnswer passThroughDisks(MoveQuestion move, Host host) {
        MoveAnswer pinned = pinned(move, host, MobilityLimit.PASS_THROUGH_DISK);
        if (!(move.mover() instanceof MoveQuestion.Cluster role)) {
            return pinned;
        }
        int used = move.facts().map(MoveFacts.Vm::passThroughDisks).orElse(0);
        return role.disks()
                .map(disks -> disks.unmounted() >= Math.max(1, used) ? MoveAnswer.YES : pinned)
                .orElseGet(() -> MoveAnswer.notChecked(RoleObstacles.unread("the disks of its role", role.trouble())));
    }

    private static MoveAnswer pinned(MoveQuestion move, Host host, MobilityLimit limit) {
        if (!move.isByDrover()) {
            return MoveAnswer.no(MoveObstacles.tied(limit));
        }
        return move.isAtHomeOn(host)
                ? MoveAnswer.YES
                : MoveAnswer.no(
                        host,
                        Obstacles.pinned(
                                move.vm().id(), limit, move.vm().traits().host()));
    }

    static MoveAnswer targetHardware(MoveQuestion move, Host host) {
        MoveAnswer answer =
                offered(move, host, Need.Kind.HARDWARE, "the devices").and(ifUnderstood(move));
        if (move.kind() != MoveKind.LIVE) {
            return answer;
        } else if (move.has(MobilityLimit.GPU_PARTITION)) {
            return answer.and(MoveAnswer.no(MoveObstacles.tied(MobilityLimit.GPU_PARTITION)));
        }
        MoveFacts target = host.abilities().moveFacts();
        if (!move.vm().traits().needs().contains(Need.GPU_PARTITIONS) || target.migratesGpuPartitions()) {
            return answer;
        }
        return answer.and(
                target.windows().isEmpty()
                        ? MoveAnswer.unread(host, "the version of Windows")
                        : MoveAnswer.no(host, MoveObstacles.noGpuMigration()));
    }

    static MoveAnswer tpmKey(MoveQuestion move, Host host) {
        MoveAnswer answer = offered(move, host, Need.Kind.GUARDIAN, "the keys");
        return (answer.grade() == Grade.NOT_CHECKED ? MoveAnswer.doubted(host.id(), Doubt.KEYS) : answer)
                .and(ifUnderstood(move));
    }

    /** Returns yes unless the VM has a TPM or a device that its host could not turn into a need. */
    private static MoveAnswer ifUnderstood(MoveQuestion move) {
        return move.source()
                .flatMap(source ->
                        source.abilities().doubtAsOwner(move.vm()).map(doubt -> MoveAnswer.doubted(source.id(), doubt)))
                .orElseGet(move::ifDescribed);
    }

    private static boolean needs(MoveQuestion move, Need.Kind kind) {
        for (Need need : move.vm().traits().needs()) {
            if (need.kind() == kind) {
                return true;
            }
        }
        return false;
    }

    /** Compares the VM's needs of one kind with the host's offers, which are named in case they are unread. */
    private static MoveAnswer offered(MoveQuestion move, Host host, Need.Kind kind, String offers) {
        for (Need need : move.vm().traits().needs()) {
            if (need.kind() == kind && !host.abilities().offers().containsKey(kind)) {
                return MoveAnswer.unread(host, offers);
            } else if (need.kind() == kind && !host.abilities().has(need)) {
                return MoveAnswer.no(host, Obstacles.unmet(move.vm().id(), need));
            }
        }
        return MoveAnswer.YES;
    }
}
