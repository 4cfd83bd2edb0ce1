package io.drover.engine.migration;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** The target agent of a {@link MigrationWorld}. */
final class WorldTarget extends WorldSide {
    private TargetMigration machine;

    WorldTarget(MigrationWorld world) {
        super(world, MigrationWorld.B);
    }

    void offered(VmRecord record) {
        // An agent that was restarted since the attempt began takes no offer of it: it is void.
        if (!isAlive || life > 1 || !isLeaseHeld || world.isChance(0.05)) {
            Refusal refusal = new Refusal(RefusalCause.NOT_ACCEPTING, "not now", "", true);
            world.stream.toSource(side -> side.post(new MigrationEvent.Rejected(refusal)));
            world.stream.cut("refused", false);
            return;
        }
        MigrationStep<TargetMigration> step =
                TargetMigration.begin(Attempt.of(record, self, life), world.terms(), record);
        machine = step.next();
        hasSession = true;
        run(step.actions());
    }

    @Override
    void take(MigrationEvent event) {
        MigrationStep<TargetMigration> step =
                world.rules.target(machine, (MigrationEvent.ForTarget) event, world.now());
        machine = step.next();
        run(step.actions());
    }

    @Override
    void takeAction(MigrationAction action) {
        WorldStream stream = world.stream;
        if (action instanceof MigrationAction.SendAccept accept) {
            stream.toSource(side -> side.post(new MigrationEvent.Accepted(accept.endpoint(), accept.expiry())));
        } else if (action instanceof MigrationAction.SendReject reject) {
            stream.toSource(side -> side.post(new MigrationEvent.Rejected(reject.refusal())));
        } else if (action instanceof MigrationAction.SendAlive) {
            stream.toSource(side -> side.post(new MigrationEvent.TargetAlive()));
        } else if (action instanceof MigrationAction.SendResumed) {
            stream.toSource(side -> side.post(new MigrationEvent.ResumedAtTarget()));
        } else if (action instanceof MigrationAction.SendCommitted committed) {
            stream.toSource(side -> side.post(new MigrationEvent.CommittedAtTarget(committed.generation())));
        } else if (action instanceof MigrationAction.SendTargetFailed failed) {
            world.hasTargetGivenUp = true;
            stream.toSource(side -> side.post(new MigrationEvent.TargetFailed(failed.text(), failed.remedy())));
        } else if (!(action instanceof MigrationAction.RenewPromise)
                && !(action instanceof MigrationAction.ReleasePromise)) {
            throw new AssertionError("not for a target: " + action);
        }
    }

    @Override
    MigrationEvent act(GuestAct act) {
        return world.actAtTarget(act);
    }

    @Override
    Optional<GuestState> guest() {
        return world.targetGuest;
    }

    @Override
    void setGuest(Optional<GuestState> state) {
        world.targetGuest = state;
    }

    @Override
    void loseGuest() {
        world.targetGuest = Optional.empty();
    }

    @Override
    public String toString() {
        return hasSession ? machine.state().name() : "none";
    }
}
