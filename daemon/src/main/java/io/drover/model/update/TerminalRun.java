package io.drover.model.update;

import io.drover.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A rolling update whose commands a terminal runs. The coordinator leads it for as long as that process gives signs of
 * life. Immutable.
 *
 * @param commands those of the current host; in a sign of life, those that the terminal takes or has finished
 * @param ending present once the coordinator has stopped the run. The terminal then gives it free
 */
public record TerminalRun(
        RollingUpdateOrder order,
        RollingUpdateTerms.Reboots reboots,
        List<TerminalCommand> commands,
        Optional<Ending> ending) {
    /** How often a terminal gives a sign of life while a host is drained, because the update command needs a fresh one. */
    public static final Duration SIGN_WHILE_DRAINING = Duration.ofSeconds(2);

    public TerminalRun {
        commands = List.copyOf(commands);
    }

    /** Returns what a terminal asks for. */
    public static TerminalRun of(RollingUpdateTerms terms) {
        return new TerminalRun(
                new RollingUpdateOrder(
                        "", "", Instant.EPOCH, Optional.empty(), terms.policy(), terms.maxFailures(), terms.limit()),
                terms.reboots(),
                List.of(),
                Optional.empty());
    }

    public RollingUpdateTerms terms() {
        return new RollingUpdateTerms(order.policy(), reboots, order.maxFailures(), order.limit());
    }

    /** Returns the run as the coordinator first stores it. */
    public TerminalRun begun(String actor, Instant now) {
        return new TerminalRun(order.withActor(actor).withAt(now), reboots, List.of(), Optional.empty());
    }

    public Optional<TerminalCommand> command(NodeId node, RollingUpdateTask task) {
        return commands.stream()
                .filter(command -> command.node().equals(node) && command.task() == task)
                .findFirst();
    }

    /** Offers a command, unless it runs or has run. Those of earlier hosts are forgotten. */
    public TerminalRun offering(NodeId node, RollingUpdateTask task, Instant now) {
        if (command(node, task).filter(known -> !known.hasLapsed(now)).isPresent()) {
            return this;
        }
        Stream<TerminalCommand> kept =
                commands.stream().filter(command -> command.node().equals(node) && command.task() != task);
        return withCommands(Stream.concat(kept, Stream.of(TerminalCommand.offered(node, task, now)))
                .toList());
    }

    /**
     * Returns what the terminal has to say about the commands: it takes each offer, and tells each exit.
     *
     * @param execute starts a command that was taken unless it has been started, and returns it as it stands
     */
    public List<TerminalCommand> answers(UnaryOperator<TerminalCommand> execute) {
        List<TerminalCommand> answers = new ArrayList<>();
        for (TerminalCommand command : commands) {
            TerminalCommand next = switch (command.state()) {
                case OFFERED -> command.taken();
                case RUNNING -> execute.apply(command);
                case EXITED -> command;
            };
            if (!next.equals(command)) {
                answers.add(next);
            }
        }
        return answers;
    }

    /** Returns the run after such {@link #answers}. */
    public TerminalRun after(List<TerminalCommand> answers, Instant now) {
        List<TerminalCommand> next = new ArrayList<>(commands);
        answers.forEach(said -> next.replaceAll(command -> command.after(said, now)));
        return withCommands(next);
    }

    public TerminalRun withCommands(List<TerminalCommand> next) {
        return new TerminalRun(order, reboots, next, ending);
    }

    public TerminalRun ended(Ending why) {
        return new TerminalRun(order, reboots, commands, Optional.of(why));
    }
}
