package io.drover.hyperv.testfailover;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A test failover of a planned failover. A scratch VM replicates from the first host to the second, has one failover cancelled,
 * and then goes there and back. Each step needs the one before it.
 */
public final class PlannedFailoverRehearsal {
    private final PlannedFailoverHost first;
    private final PlannedFailoverHost second;
    private final ReplicaEndpoint target;

    private PlannedFailoverRehearsal(PlannedFailoverHost first, PlannedFailoverHost second, ReplicaEndpoint target) {
        this.first = first;
        this.second = second;
        this.target = target;
    }

    /**
     * Asks the hosts, and changes nothing.
     *
     * @throws TestFailoverFailure if they cannot take part
     */
    public static PlannedFailoverRehearsal of(PlannedFailoverHost first, PlannedFailoverHost second) {
        ReplicaEndpoint sender = examine(first);
        ReplicaEndpoint target = examine(second).sharedWith(sender);
        if (target.isClosed()) {
            throw TestFailoverFailure.hindered(
                    first.name() + " and " + second.name() + " accept no common authentication"
                            + " for replication; choose one with Set-VMReplicationServer -AllowedAuthenticationType");
        }
        return new PlannedFailoverRehearsal(first, second, target);
    }

    private static ReplicaEndpoint examine(PlannedFailoverHost host) {
        try {
            return host.examineReplicaServer();
        } catch (TestFailoverFailure e) {
            throw new TestFailoverFailure(e.blame(), host.name() + ": " + e.getMessage());
        }
    }

    /**
     * Runs the test failover and clears it away. Both hosts keep a pass, or a failure that is due to one of them.
     *
     * @param tag see {@link TestFailoverSteps#newTag}
     * @param patience says whether to stop after the act that is under way
     */
    public void run(String tag, Patience patience, Consumer<FinishedStep> listener) {

        StepLog log = new StepLog(patience, listener);
        ScratchMoves vm = new ScratchMoves(tag, 1, patience);
        try {
            boolean hasPassed = log.step("preparation", "", () -> create(tag, vm))
                    && log.step("replication", second.name(), () -> replicate(vm))
                    && log.step("cancellation", first.name(), () -> cancel(vm))
                    && log.step("planned failover", second.name(), () -> move(vm, first, second))
                    && log.step("planned failover", first.name(), () -> move(vm, second, first));
            if (hasPassed || !log.faults().isEmpty()) {
                for (PlannedFailoverHost host : List.of(first, second)) {
                    log.always("result", host.name(), () -> keep(host, hasPassed));
                }
            }
        } finally {
            for (TestFailoverHost host : List.of(first, second)) {
                log.always("clean-up", host.name(), () -> TestFailoverSteps.end(host, tag, Optional.empty()));
            }
        }
    }

    private String create(String tag, ScratchMoves vm) {
        first.beginLocally(tag);
        second.beginLocally(tag);
        vm.act(first, ScratchAct.CREATE_PLAIN, ScratchAct.START);
        return "the test VM " + vm.scratch().id() + " runs on " + first.name();
    }

    private String replicate(ScratchMoves vm) {
        String way = vm.ask(first, ScratchAct.REPLICATE, target.argument()).text();
        awaitReplication(vm, first, second);
        return "it replicates to " + way;
    }

    private static void awaitReplication(ScratchMoves vm, TestFailoverHost primary, TestFailoverHost replica) {
        vm.act(primary, ScratchAct.AWAIT_PRIMARY);
        vm.act(replica, ScratchAct.AWAIT_REPLICA);
    }

    private String cancel(ScratchMoves vm) {
        vm.act(first, ScratchAct.TURN_OFF, ScratchAct.PREPARE_FAILOVER, ScratchAct.CANCEL_FAILOVER, ScratchAct.START);
        awaitReplication(vm, first, second);
        return "after a cancelled failover, it runs and replicates again";
    }

    private static String move(ScratchMoves vm, TestFailoverHost source, TestFailoverHost target) {
        vm.act(target, ScratchAct.TEST_REVERSE_CONNECTION);
        vm.act(source, ScratchAct.TURN_OFF, ScratchAct.PREPARE_FAILOVER);
        vm.act(target, ScratchAct.FAIL_OVER, ScratchAct.REVERSE, ScratchAct.START);
        awaitReplication(vm, target, source);
        return "it runs on " + target.name() + ", and replicates to " + source.name();
    }

    private static String keep(PlannedFailoverHost host, boolean hasPassed) {
        host.keepPlannedFailoverResult(hasPassed);
        return hasPassed
                ? "drains, failbacks and evacuations may use planned failovers"
                : "drains, failbacks and evacuations use no planned failovers until a test passes";
    }
}
