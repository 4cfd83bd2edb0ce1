package io.drover.sim.scenario;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.sim.world.FileAdministration;
import io.drover.sim.world.FileFaults;
import io.drover.sim.world.World;
import java.util.function.Consumer;

/** Performs the acts that concern a VM's files on the share. */
final class FileActs {
    private final World world;
    private final FileAdministration administration;
    private final Consumer<Act> perform;
    private int repairs;

    FileActs(World world, Consumer<Act> perform) {
        this.world = world;
        this.administration = new FileAdministration(world);
        this.perform = perform;
    }

    /** Returns whether the task was possible. */
    boolean administer(Act.Administer act) {
        return world.ensemble()
                .truth(RecordKey.of(act.vm()))
                .filter(record -> administration.perform(act.task(), record))
                .isPresent();
    }

    void plan(Act.FileFault fault) {
        world.storage()
                .fileFaults()
                .plan(
                        new FileFaults.Planned(
                                fault.vm(),
                                fault.node(),
                                fault.kind(),
                                fault.length().toNanos(),
                                node -> strike(fault, node)),
                        fault.after());
    }

    /** Cancels all faults, and the repairs that they have planned. */
    void heal() {
        repairs++;
        world.storage().fileFaults().clear();
    }

    private void strike(Act.FileFault fault, NodeId node) {
        switch (fault.kind()) {
            case AGENT_CRASH ->
                during(
                        fault,
                        new Act.ProcessFault(node, Act.ProcessAct.KILL),
                        new Act.ProcessFault(node, Act.ProcessAct.RESTART));
            case FREEZE ->
                during(
                        fault,
                        new Act.ProcessFault(node, Act.ProcessAct.FREEZE),
                        new Act.ProcessFault(node, Act.ProcessAct.THAW));
            case HOST_CRASH -> during(fault, new Act.Power(node, false), new Act.Power(node, true));
            case STALL, SLOW, FULL, UNREACHABLE, DENIED, UNKNOWN -> {}
        }
    }

    private void during(Act.FileFault fault, Act begin, Act end) {
        int repairsBefore = repairs;
        perform.accept(begin);
        world.kernel().plan(world.kernel().now() + fault.length().toNanos(), () -> {
            if (repairs == repairsBefore) {
                perform.accept(end);
            }
        });
    }
}
