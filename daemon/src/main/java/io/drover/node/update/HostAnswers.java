package io.drover.node.update;

import io.drover.model.NodeId;
import io.drover.model.report.UpdateFacts;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.Installation;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateQuestion;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Answers the {@link UpdateQuestion}s that the coordinator stores for this host, and keeps its list of pending updates
 * fresh for previews. A new agent answers an open question anew. Runs on the node's loop.
 */
public final class HostAnswers {
    private static final Duration CHECK_EVERY = Duration.ofHours(6);

    /** Services may still be starting after a boot, so one failure proves nothing. */
    private static final int TRIES = 3;

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(15);

    private final NodeId self;
    private final Loop loop;
    private final Ports ports;

    private Optional<UpdateQuestion> asked = Optional.empty();
    private Optional<UpdateQuestion> answered = Optional.empty();
    private Optional<PendingUpdates> pending = Optional.empty();
    private Optional<TestStart> test = Optional.empty();
    private boolean isChecking;
    private boolean isTesting;

    /** Whether this host's update command may be running, or its reboot may be near. */
    private boolean isUpdating;

    /** Counts the updates and the checks, each of which outdates what was planned or begun before it. */
    private int era;

    /**
     * What the host is asked by. The stages complete on any thread, and do not fail.
     *
     * @param check runs the check command, if there is one
     * @param testVm starts a small VM and removes it, if the hypervisor can
     * @param installed does not block
     * @param applied does not block
     */
    public record Ports(
            Optional<Supplier<CompletionStage<PendingUpdates>>> check,
            Optional<Supplier<CompletionStage<TestStart>>> testVm,
            Supplier<Optional<Installation>> installed,
            Supplier<Optional<AppliedUpdate>> applied) {}

    public HostAnswers(NodeId self, Loop loop, Ports ports) {
        this.self = self;
        this.loop = loop;
        this.ports = ports;
    }

    public UpdateFacts facts() {
        return new UpdateFacts(
                ports.check().isPresent(),
                ports.testVm().isEmpty(),
                pending,
                ports.installed().get(),
                ports.applied().get(),
                answered,
                test);
    }

    public void settingsAre(ClusterSettings settings) {
        RollingUpdate run = settings.rollingUpdateRun().orElse(RollingUpdate.NONE);
        Optional<TurnReport> turn = settings.updateHistory().of(self).turn();
        isUpdating = run.isAt(self)
                && !run.isBeforeCommand()
                && turn.flatMap(TurnReport::after).isEmpty();
        if (isUpdating) {
            pending = Optional.empty();
            era++;
        }
        asked = turn.flatMap(TurnReport::question);
        proceed();
    }

    private void proceed() {
        Optional<UpdateQuestion> open = asked.filter(question -> !asked.equals(answered));
        Optional<UpdateQuestion> forCheck =
                open.filter(question -> question.kind().isCheck());
        if (forCheck.isPresent() || pending.isEmpty()) {
            check(forCheck);
        }
        if (open.isPresent() && forCheck.isEmpty() && !isTesting) {
            isTesting = true;
            startTestVm(open.get(), 1);
        }
    }

    /** A check that began before the question does not answer it. */
    private void check(Optional<UpdateQuestion> question) {
        if (isChecking || isUpdating || ports.check().isEmpty()) {
            return;
        }
        isChecking = true;
        int begunIn = ++era;
        loop.when(ports.check().get().get(), (found, never) -> {
            isChecking = false;
            if (begunIn == era) {
                pending = Optional.of(found);
                answered = question.or(() -> answered);
                loop.pollAfter(CHECK_EVERY, () -> {
                    if (begunIn == era) {
                        check(Optional.empty());
                    }
                });
            }
            proceed();
        });
    }

    private void startTestVm(UpdateQuestion question, int attempt) {
        CompletionStage<TestStart> start = ports.testVm()
                .map(Supplier::get)
                .orElseGet(
                        () -> CompletableFuture.completedStage(TestStart.notChecked("only Hyper-V hosts start one")));
        loop.when(start, (result, never) -> {
            boolean isWanted = asked.equals(Optional.of(question));
            if (isWanted && result.outcome() == TestStart.Outcome.FAILED && attempt < TRIES) {
                loop.after(BETWEEN_TRIES, () -> startTestVm(question, attempt + 1));
                return;
            }
            isTesting = false;
            if (isWanted) {
                test = Optional.of(result);
                answered = asked;
            }
            proceed();
        });
    }
}
