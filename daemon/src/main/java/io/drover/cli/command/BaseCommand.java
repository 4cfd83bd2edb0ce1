package io.drover.cli.command;

import io.drover.client.ClusterClient;
import io.drover.shell.ExitCode;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shared helpers for commands. */
public abstract class BaseCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    /** The program that this command belongs to. */
    public RootCommand program() {
        return (RootCommand) spec().root().userObject();
    }

    /** Makes a command that was not parsed a part of this one, with its global options. */
    final void adopt(BaseCommand step) {
        step.spec = spec();
    }

    /** Returns the parsed command spec. */
    CommandSpec spec() {
        CommandSpec set = spec;
        if (set == null) {
            throw new IllegalStateException("command used before it was parsed");
        }
        return set;
    }

    @Override
    public final Integer call() {
        return run().number();
    }

    protected abstract ExitCode run();

    /** Asks for confirmation. If declined, prints that nothing was changed. */
    public final boolean confirmed() {
        String answer = answerTo("continue? [y/N] ").toLowerCase(Locale.ROOT);
        return agreed(answer.equals("y") || answer.equals("yes"));
    }

    /** Prompts the operator and returns the reply. */
    final String answerTo(String question) {
        program().surroundings().err().print(question);
        program().surroundings().err().flush();
        return program().surroundings().answers().get().orElse("").strip();
    }

    /** Returns {@code yes}, first printing that nothing was changed if it is false. */
    final boolean agreed(boolean yes) {
        if (!yes) {
            program().note("nothing was changed");
        }
        return yes;
    }

    /** A command that talks to the cluster. */
    public abstract static class Client extends BaseCommand {
        @Override
        protected final ExitCode run() {
            try (ClusterClient client = program().client()) {
                return run(client);
            }
        }

        protected abstract ExitCode run(ClusterClient client);
    }
}
