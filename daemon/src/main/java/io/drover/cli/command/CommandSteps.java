package io.drover.cli.command;

import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The steps of a command that makes several changes in turn. It plans them first, so that they can be previewed. */
public final class CommandSteps {
    /** A change on the cluster or this host. */
    public interface Action {
        void run() throws IOException;
    }

    private record Step(String text, Action action) {}

    private final List<Step> steps = new ArrayList<>();
    private final BaseCommand command;

    public CommandSteps(BaseCommand command) {
        this.command = command;
    }

    /** Adds a step. Its text is an order, such as "drain hv1". */
    public void plan(String text, Action action) {
        steps.add(new Step(text, action));
    }

    /**
     * Shows the steps, or carries them out. Returns false if the operator declines.
     *
     * @throws CommandException if a step fails; the later ones are left undone
     */
    public boolean carryOut(boolean isDryRun) {
        RootCommand program = command.program();
        if (isDryRun || program.asks()) {
            steps.forEach(step -> program.note(step.text));
        }
        if (isDryRun) {
            program.note("nothing was changed; run it without --dry-run to apply the changes");
            return true;
        } else if (program.asks() && !command.confirmed()) {
            return false;
        }
        for (Step step : steps) {
            try {
                step.action.run();
            } catch (IOException e) {
                throw CommandException.of(
                        ExitCode.FAILED,
                        "not done: " + step.text,
                        e.toString(),
                        "fix the cause, then run this command again");
            }
            program.note("done: " + step.text);
        }
        return true;
    }

    /** Returns the steps for {@code -o json}. */
    public ObjectNode effects() {
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        steps.stream().map(Step::text).forEach(answer.putArray("effects")::add);
        return answer;
    }
}
