package io.drover.engine.migration;

import io.drover.model.vm.GuestState;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** The source agent of a {@link MigrationWorld}. */
final class WorldSource extends WorldSide {
    private SourceMigration machine;

    WorldSource(MigrationWorld world) {
        super(world, MigrationWorld.A);
        MigrationStep<SourceMigration> step =
                SourceMigration.begin(Attempt.of(world.record(), self, 1), world.terms(), world.record());
        machine = step.next();
        hasSession = true;
        run(step.actions());
    }

    @Override
    void tick() {
        super.tick();
        if (world.isChance(0.02)) {
            post(new MigrationEvent.CancelAsked("an operator"));
        }
    }

    @Override
    void take(MigrationEvent event) {
        MigrationStep<SourceMigration> step =
                world.rules.source(machine, (MigrationEvent.ForSource) event, world.now());
        machine = step.next();
        run(step.actions());
    }

    @Override
    void takeAction(MigrationAction action) {
        WorldStream stream = world.stream;
        int of = life;
        switch (action) {
            case MigrationAction.SendOffer _ -> {
                VmRecord record = world.record();
                stream.toTarget(side -> ((WorldTarget) side).offered(record));
            }
            case MigrationAction.StartSending _ -> world.send(of);
            case MigrationAction.CancelSending _ -> {
                if (world.copy == MigrationWorld.Copy.COPYING && world.sender == of) {
                    world.endCopy("cancelled");
                }
            }
            case MigrationAction.SendHandOver handOver -> {
                world.tell("HandOver given");
                stream.toTarget(side -> side.post(new MigrationEvent.HandedOver(
                        handOver.pausedFor(), handOver.hypervisorTime(), handOver.bytes())));
            }
            case MigrationAction.SendSourceFailed failed ->
                stream.toTarget(side -> side.post(new MigrationEvent.SourceFailed(failed.text())));
            case MigrationAction.SendCancel cancel ->
                stream.toTarget(side -> side.post(new MigrationEvent.CancelReported(cancel.why())));
            case MigrationAction.SendProgress progress ->
                stream.toTarget(side -> side.post(new MigrationEvent.ProgressReported(progress.progress())));
            default -> throw new AssertionError("not for a source: " + action);
        }
    }

    @Override
    MigrationEvent act(GuestAct act) {
        return world.actAtSource(act);
    }

    @Override
    Optional<GuestState> guest() {
        return world.sourceGuest;
    }

    @Override
    void setGuest(Optional<GuestState> state) {
        world.sourceGuest = state;
    }

    @Override
    void loseGuest() {
        world.sourceGuest = Optional.empty();
    }

    @Override
    public String toString() {
        return hasSession ? machine.state().name() : "none";
    }
}
