package io.drover.cli.status;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.Services;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code drover notify}. */
@Command(
        name = "notify",
        description = "Tests email, webhook and log notifications.",
        subcommands = NotifyCommand.SendTest.class)
public final class NotifyCommand {
    /** {@code drover notify test}. */
    @Command(
            name = "test",
            description = {
                "Sends a test message from this host to each notification target and log in an"
                        + " agent's configuration file.",
                "Exit code 1: at least one message could not be sent."
            })
    static final class SendTest extends BaseCommand {
        @Parameters(paramLabel = "FILE", description = "The configuration file.")
        private @Nullable Path file;

        @Override
        protected ExitCode run() {
            Path config = AgentFile.read(RequiredPath.of(file)).file();
            List<Services.TestMessage> messages = RootCommand.services().testNotifications(config);
            if (messages.isEmpty()) {
                throw CommandException.of(
                        ExitCode.USAGE,
                        "no test message was sent",
                        config + " defines no notification target or log",
                        "add the section 'notifications', as in agent.example.yaml",
                        "for a target in the cluster's settings: drover integration test TYPE NAME");
            }
            program()
                    .printer()
                    .print(
                            () -> json(messages),
                            () -> messages.stream().map(SendTest::line).toList());
            return messages.stream().allMatch(message -> message.failure().isEmpty()) ? ExitCode.DONE : ExitCode.FAILED;
        }

        private static String line(Services.TestMessage message) {
            return message.target()
                    + message.failure().map(why -> ": not sent: " + why).orElse(": sent");
        }

        private static ArrayNode json(List<Services.TestMessage> messages) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            messages.forEach(message -> array.addObject()
                    .put("target", message.target())
                    .put("sent", message.failure().isEmpty())
                    .put("why", message.failure().orElse("")));
            return array;
        }
    }
}
