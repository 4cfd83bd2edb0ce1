package io.drover.engine.agent;

import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.vm.VmRecord;

/** A node and one VM for the tests of {@link NodeCore}. */
abstract class NodeCoreFixture {
    static final VmId VM = NodeWorld.vm(1);
    static final OperationId OPERATION = new OperationId("1-1");

    final NodeWorld world = new NodeWorld();

    void isRunningHere() {
        world.runsHere(VM);
    }

    VmRecord record() {
        return world.record(VM);
    }
}
