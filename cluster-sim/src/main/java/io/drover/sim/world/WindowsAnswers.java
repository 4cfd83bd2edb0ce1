package io.drover.sim.world;

import io.drover.hypervisor.HypervisorException;
import io.drover.hypervisor.HypervisorException.Kind;
import io.drover.model.NodeId;
import io.drover.sim.kernel.Program;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Decides how a Windows cluster answers the calls that change it, and when they take effect. Times are in nanoseconds. */
public final class WindowsAnswers {
    /** How long an agent waits for an answer. */
    private static final long TIMEOUT = 20_000_000_000L;

    /** A call that changes the cluster. */
    public enum Call {
        PAUSE,
        RESUME,
        MOVE
    }

    /** What becomes of a call. */
    public enum Answer {
        /** The call takes effect, and says so. */
        SUCCESS,
        /** The call takes effect, and is answered with WMI's generic failure. That is usual for a move. */
        FAULT,
        /** The call takes effect, and no answer arrives. */
        LOST,
        /** The call has no effect, and no answer arrives. */
        DROPPED,
        /** The call has no effect, and is answered with success. */
        IGNORED
    }

    private record Key(NodeId node, Call call) {}

    private record Plan(Answer answer, long delay) {}

    private final World world;
    private final Map<Key, Plan> next = new HashMap<>();
    private final Map<NodeId, Integer> unanswered = new HashMap<>();

    WindowsAnswers(World world) {
        this.world = world;
    }

    /** Sets what becomes of a node's next call of one kind, and how long after that call it takes effect. */
    public void next(NodeId node, Call call, Answer answer, long delay) {
        next.put(new Key(node, call), new Plan(answer, delay));
    }

    /** Returns whether a node's agent has made a pause or a resume whose outcome no answer has told it. */
    public boolean hasUnanswered(NodeId node) {
        return unanswered.getOrDefault(node, 0) > 0;
    }

    void mend() {
        next.clear();
    }

    /** Makes a call, which can also fail or hang like any other on its host. The effect returns Windows' refusal. */
    void call(
            NodeId node,
            Call call,
            Program caller,
            SimHypervisor.Done done,
            Supplier<Optional<HypervisorException>> effect) {
        Machine machine = world.machine(node);
        HypervisorCalls calls = machine.hypervisor().calls();
        Plan plan = Optional.ofNullable(next.remove(new Key(node, call)))
                .orElse(new Plan(call == Call.MOVE ? Answer.FAULT : Answer.SUCCESS, 0));
        int count = call == Call.MOVE ? 0 : 1;
        int cycle = machine.powerCycles();
        unanswered.merge(node, count, Integer::sum);
        SimHypervisor.Done told = outcome -> {
            // The host's own hangs end in this way too.
            boolean isSilent = outcome.filter(failure -> failure.kind() == Kind.UNREACHABLE)
                    .isPresent();
            boolean isKnown = !isSilent && plan.delay() == 0 && plan.answer() != Answer.IGNORED;
            unanswered.merge(node, isKnown ? -count : 0, Integer::sum);
            done.accept(isSilent ? SimHypervisor.failure(Kind.TIMEOUT, "no answer") : outcome);
        };
        calls.begin(caller, calls.quickTime(), told, answer -> {
            boolean takesEffect = plan.answer() != Answer.DROPPED && plan.answer() != Answer.IGNORED;
            Optional<HypervisorException> refusal = takesEffect && plan.delay() == 0 ? effect.get() : Optional.empty();
            if (takesEffect && plan.delay() > 0) {
                calls.takesEffectIn(plan.delay());
                calls.after(plan.delay(), () -> {
                    if (machine.isUp() && machine.powerCycles() == cycle) {
                        var _ = effect.get();
                    }
                });
            }
            switch (plan.answer()) {
                case SUCCESS, IGNORED -> answer.accept(refusal);
                case FAULT -> answer.accept(refusal.or(() -> SimHypervisor.failure(Kind.FAILED, "Generic failure")));
                case LOST, DROPPED ->
                    calls.after(TIMEOUT, () -> answer.accept(SimHypervisor.failure(Kind.UNREACHABLE, "no answer")));
            }
        });
    }
}
