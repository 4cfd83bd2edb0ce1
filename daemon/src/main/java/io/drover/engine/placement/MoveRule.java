package io.drover.engine.placement;

import io.drover.model.VmId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.RoleObstacles;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.MoveCondition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges whether a VM can move to a host, live or by a failover. It serves Drover's VMs, roles and unclustered VMs, with
 * and without agents. Pure.
 *
 * <p>A yes needs a yes for each {@link MoveCondition}. What is not checked withholds that yes, and never a move: only a
 * certain failure is a {@linkplain #refusal refusal}.
 */
public final class MoveRule {

    private static final MoveCondition[] CONDITIONS = MoveCondition.values();

    private MoveRule() {}

    public static MoveVerdict judge(MoveQuestion move, Host host) {
        Map<MoveCondition, MoveAnswer> objections = new LinkedHashMap<>();
        for (MoveCondition condition : CONDITIONS) {
            MoveAnswer answer = answer(condition, move, host);
            if (!answer.isYes()) {
                objections.put(condition, answer);
            }
        }
        return new MoveVerdict(objections);
    }

    /** Returns the verdict as if the host were open and empty, and no job had to end first. */
    public static MoveVerdict suitability(MoveQuestion move, Host host) {
        return judge(move, host).apartFrom(MoveRule::isOfTheMoment);
    }

    /**
     * Returns the first certain failure of {@link #suitability}. Planners ask this of every VM and host, so it stops at
     * that failure.
     */
    public static Optional<Obstacle> refusal(MoveQuestion move, Host host) {
        for (MoveCondition condition : CONDITIONS) {
            MoveAnswer answer = isOfTheMoment(condition) ? MoveAnswer.YES : answer(condition, move, host);
            if (!answer.isTried()) {
                return answer.obstacle();
            }
        }
        return Optional.empty();
    }

    private static boolean isOfTheMoment(MoveCondition condition) {
        return condition == MoveCondition.MEMORY || condition == MoveCondition.TARGET_STATE || condition.isAwaited();
    }

    private static MoveAnswer answer(MoveCondition condition, MoveQuestion move, Host host) {
        if (!condition.appliesTo(move.kind())) {
            return MoveAnswer.YES;
        }
        return switch (condition) {
            case POSSIBLE_OWNER -> possibleOwner(move, host);
            case MEMORY -> memory(move, host);
            case TARGET_STATE ->
                host.closed().map(why -> MoveAnswer.no(host, why)).orElse(MoveAnswer.YES);
            case PROCESSOR_MAKER -> HardwareAnswers.processorMaker(move, host);
            case PROCESSOR_FEATURES -> HardwareAnswers.processorFeatures(move, host);
            case PROCESSOR_COUNT -> HardwareAnswers.processorCount(move, host);
            case CONFIGURATION_VERSION -> HardwareAnswers.configurationVersion(move, host);
            case SWITCH -> HardwareAnswers.switches(move, host);
            case LOCAL_FILES -> StorageAnswers.localFiles(move, host);
            case LOCAL_IMAGE -> StorageAnswers.localImage(move);
            case HOST_DEVICE -> HardwareAnswers.hostDevice(move, host);
            case TARGET_HARDWARE -> HardwareAnswers.targetHardware(move, host);
            case TPM_KEY -> HardwareAnswers.tpmKey(move, host);
            case MIGRATION_ENABLED -> MigrationAnswers.enabled(move, host);
            case MIGRATION_PATH -> MigrationAnswers.path(move, host);
            case STORAGE_REACH -> StorageAnswers.reach(move, host);
            case BACKUP -> MigrationAnswers.job(move);
            case STORAGE_PAUSE -> StorageAnswers.pause(move);
            case SAVED_MOVE -> MigrationAnswers.kind(move);
            // Windows refuses the pause of a node, also of one without roles. Clearance adds that answer once.
            case PAUSE -> MoveAnswer.YES;
            case OTHER_COPY -> otherCopy(move.vm().id(), host);
        };
    }

    private static MoveAnswer possibleOwner(MoveQuestion move, Host host) {
        if (move.mover() instanceof MoveQuestion.Cluster role) {
            return role.owners()
                    .map(owners -> owners.test(host.abilities().computer())
                            ? MoveAnswer.YES
                            : MoveAnswer.no(host, RoleObstacles.notAnOwner()))
                    .orElseGet(
                            () -> MoveAnswer.notChecked(RoleObstacles.unread("its possible owners", role.trouble())));
        }
        return move.vm().mayRunOn(host.id())
                ? MoveAnswer.YES
                : MoveAnswer.no(host, Obstacles.notAnOwner(move.vm(), host.id()));
    }

    private static MoveAnswer memory(MoveQuestion move, Host host) {
        long needed = move.vm().memory();
        if (!host.hasToldResources()) {
            return MoveAnswer.unread(host, "the free memory");
        }
        return needed == 0 || Fit.hasRoom(host, needed, 0, 0)
                ? MoveAnswer.YES
                : MoveAnswer.no(host, Obstacles.noMemory(host.memoryFree(), needed, List.of(move.vm())));
    }

    private static MoveAnswer otherCopy(VmId vm, Host host) {
        HostAbilities abilities = host.abilities();
        if (abilities.copies().contains(vm) && !abilities.retired().containsKey(vm)) {
            return MoveAnswer.no(host, Obstacles.otherCopy());
        }
        return abilities.copies().contains(vm) || host.stale().contains(vm)
                ? MoveAnswer.no(host, Obstacles.staleRegistration())
                : MoveAnswer.YES;
    }
}
