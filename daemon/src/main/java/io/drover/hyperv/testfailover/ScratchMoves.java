package io.drover.hyperv.testfailover;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.hyperv.testfailover.TestFailoverHost.Answer;
import io.drover.hyperv.testfailover.TestFailoverHost.Portrait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the steps of a test failover do with one scratch VM, and expect of it. Each returns what it has seen. */
final class ScratchMoves {
    /** Hyper-V merges only after a removal has ended. */
    static final Duration AFTERMATH = Duration.ofSeconds(3);

    private static final int PAUSED_AT_ONCE = 3;

    private final Patience patience;
    private Scratch vm;

    ScratchMoves(String tag, int number, Patience patience) {
        this.patience = patience;
        this.vm = new Scratch(tag, number, UUID.randomUUID().toString(), "");
    }

    Scratch scratch() {
        return vm;
    }

    String guid() {
        return vm.guid();
    }

    void act(TestFailoverHost host, ScratchAct... acts) {
        for (ScratchAct act : acts) {
            ask(host, act, "");
        }
    }

    @CanIgnoreReturnValue
    Answer ask(TestFailoverHost host, ScratchAct act, String argument) {
        patience.check();
        Answer answer = host.act(act, vm, argument);
        vm = answer.vm();
        return answer;
    }

    /** Defines the VM, which stays off. */
    @CanIgnoreReturnValue
    String create(TestFailoverHost host, String guardian) {
        String lacks = ask(host, ScratchAct.CREATE, guardian).text();
        return lacks.isEmpty() ? "with a TPM and a reference point" : lacks;
    }

    String migrate(TestFailoverHost source, TestFailoverHost target) {
        ask(source, ScratchAct.SEND, ask(target, ScratchAct.RECEIVE, "").text());
        act(target, ScratchAct.ARRIVE);
        return "it has come from " + source.name() + ", and runs";
    }

    /**
     * Pauses the running VM together with new ones, which are off afterwards.
     *
     * @param timeToPause what a lease allows, by the number of VMs
     */
    Observation timePause(TestFailoverHost host, Supplier<ScratchMoves> newVm, IntFunction<Duration> timeToPause) {
        List<ScratchMoves> others =
                Stream.generate(newVm).limit(PAUSED_AT_ONCE - 1).toList();
        for (ScratchMoves other : others) {
            other.create(host, "");
            other.act(host, ScratchAct.START);
        }
        PauseTimes times = host.timePause(Stream.concat(Stream.of(this), others.stream())
                .map(ScratchMoves::scratch)
                .toList());
        others.forEach(other -> other.act(host, ScratchAct.TURN_OFF));
        return times.judge(timeToPause);
    }

    Portrait portrait(TestFailoverHost host) {
        return host.describe(vm);
    }

    /** Takes the VM over, and compares it with what it was. */
    String failOver(TestFailoverHost host, Portrait before) {
        return startAndCompare(host, ScratchAct.TAKE_OVER, before);
    }

    /** Like {@link #failOver}, for a definition that is already copied. */
    String importCopy(TestFailoverHost host, Portrait before) {
        return startAndCompare(host, ScratchAct.IMPORT, before);
    }

    private String startAndCompare(TestFailoverHost host, ScratchAct start, Portrait before) {
        Duration took = ask(host, start, "").took();
        Portrait after = portrait(host);
        requireSame("disks", before.disks(), after.disks());
        requireSame("TPM's guardians", before.guardians(), after.guardians());
        requireSame("checkpoints", before.checkpoints(), after.checkpoints());
        return "it ran after " + took.toMillis() + " ms, with the same GUID, disks"
                + (after.guardians().isEmpty() ? "" : ", TPM") + " and checkpoints"
                + (after.referencePoints() < before.referencePoints()
                        ? "; its reference points are lost, so the next backup reads everything"
                        : "");
    }

    static void requireSame(String what, List<String> before, List<String> after) {
        if (!before.equals(after)) {
            throw TestFailoverFailure.wrong("its " + what + " are " + after + " (expected: " + before + ")");
        }
    }

    /** Retires the old registration once it has nothing to merge. The VM is off meanwhile, so no lock protects it. */
    String retire(TestFailoverHost old, TestFailoverHost owner) {
        act(owner, ScratchAct.MERGE, ScratchAct.TURN_OFF);
        Map<String, String> before = digests(owner);
        act(old, ScratchAct.RETIRE);
        observe(patience, AFTERMATH, () -> requireUnchanged(owner, before));
        act(owner, ScratchAct.START);
        return "its registration is gone, and the disk's hash is unchanged";
    }

    /** Repeats a check for a time. */
    static void observe(Patience patience, Duration time, Runnable check) {
        boolean _ = patience.until(time, () -> {
            check.run();
            return false;
        });
    }

    Map<String, String> digests(TestFailoverHost host) {
        return host.digests(vm);
    }

    void requireUnchanged(TestFailoverHost observer, Map<String, String> before) {
        if (!digests(observer).equals(before)) {
            throw TestFailoverFailure.wrong("the removal of the old registration has changed the VM's disks");
        }
    }

    /** Shows that the watching works: the ordinary removal of a VM merges its checkpoint. */
    String control(TestFailoverHost host, TestFailoverHost observer) {
        create(host, "");
        act(host, ScratchAct.CHECKPOINT);
        Map<String, String> before = digests(observer);
        act(host, ScratchAct.DESTROY);
        patience.require(
                observer.name() + " has seen no merge after an ordinary removal, so the check for unchanged disks is"
                        + " inconclusive",
                () -> !digests(observer).equals(before));
        return observer.name() + " has noticed the merge after an ordinary removal";
    }
}
