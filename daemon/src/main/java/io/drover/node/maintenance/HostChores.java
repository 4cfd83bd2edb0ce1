package io.drover.node.maintenance;

import io.drover.engine.maintenance.Chore;
import io.drover.engine.maintenance.StepResult;
import io.drover.model.ClusterSettings;
import io.drover.model.ErrorKind;
import io.drover.model.EventKind;
import io.drover.model.Maintenance;
import io.drover.model.MaintenanceOrder;
import io.drover.model.NodeId;
import io.drover.model.Reason;
import io.drover.model.RequestError;
import io.drover.model.RequestException;
import io.drover.model.Severity;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * Runs this host's two commands for the maintenance run, each at most once in the agent's life. It goes by the stored
 * run, so no caller can have a host updated out of turn. Runs on the node's loop.
 */
public final class HostChores {
    /** In characters. */
    private static final int OUTPUT_TOLD = 600;

    private final NodeId self;
    private final Loop loop;
    private final Commands commands;
    private final Log log;
    private final Map<Chore, StepResult.Exited> ended = new EnumMap<>(Chore.class);
    private Optional<MaintenanceOrder> due = Optional.empty();
    private long endedIn;
    private boolean isBusy;

    /** The commands that the agent's configuration names. */
    public interface Commands {
        /** Starts one, and ends it at the limit. The stage does not fail. */
        CompletionStage<Outcome> run(Chore chore, Duration limit);
    }

    /**
     * How a command has ended.
     *
     * @param output the end of what it has written
     */
    public record Outcome(StepResult.Exited exit, String output) {}

    public HostChores(NodeId self, Loop loop, Commands commands, Log log) {
        this.self = self;
        this.loop = loop;
        this.commands = commands;
        this.log = log;
    }

    public void settingsAre(ClusterSettings settings) {
        Maintenance run = settings.maintenanceRun().orElse(Maintenance.NONE);
        boolean isOwnTurn =
                run.stage() == Maintenance.Stage.WORKING && run.pending().indexOf(self) == 0;
        due = settings.openOrder().filter(order -> isOwnTurn);
    }

    /**
     * Starts a command unless it has been, and returns how it has ended; empty while it runs.
     *
     * @param run the {@linkplain MaintenanceOrder#id order} that the caller leads
     * @throws RequestException if it is not this host's turn, or the update has not asked this agent for a reboot
     */
    public Optional<StepResult.Exited> ask(long run, Chore chore) {
        MaintenanceOrder order = due.filter(known -> known.id() == run)
                .orElseThrow(() -> refusal(chore, "it is not the turn of " + self));
        if (isBusy) {
            return Optional.empty();
        } else if (endedIn != run) {
            ended.clear();
            endedIn = run;
        }
        StepResult.Exited update = ended.get(Chore.COMMAND);
        if (chore == Chore.REBOOT_COMMAND && (update == null || !update.asksForReboot())) {
            throw refusal(chore, "no update has asked for it");
        } else if (!ended.containsKey(chore)) {
            isBusy = true;
            loop.when(commands.run(chore, order.limit()), (outcome, never) -> take(chore, outcome));
        }
        return Optional.ofNullable(ended.get(chore));
    }

    private static RequestException refusal(Chore chore, String why) {
        return new RequestException(RequestError.of(ErrorKind.REFUSED, chore.text() + " is not run", why));
    }

    private void take(Chore chore, Outcome outcome) {
        isBusy = false;
        StepResult.Exited exit = outcome.exit();
        ended.put(chore, exit);
        String output = outcome.output()
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" | "));
        String told = output.length() > OUTPUT_TOLD ? "..." + output.substring(output.length() - OUTPUT_TOLD) : output;
        log.tell(Reason.of(
                exit.code() == 0 || exit.asksForReboot() ? Severity.INFO : Severity.WARNING,
                EventKind.MAINTENANCE,
                self,
                "maintenance: " + chore.text() + " " + exit.text() + (told.isEmpty() ? "" : ": " + told)));
    }
}
