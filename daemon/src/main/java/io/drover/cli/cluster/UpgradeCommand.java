package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Table;
import io.drover.client.ClusterClient;
import io.drover.model.settings.FeatureLevel;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CommitUpgradeRequest;
import io.drover.proto.v1.CommitUpgradeResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover upgrade}. */
@Command(
        name = "upgrade",
        description = "Shows and completes an upgrade of Drover.",
        subcommands = {UpgradeCommand.Show.class, UpgradeCommand.Commit.class})
public final class UpgradeCommand {
    /** {@code drover upgrade status}. */
    @Command(
            name = "status",
            description = "Shows the cluster functional level, and each node's version and supported level.")
    static final class Show extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = client.status();
            Printer printer = program().printer();
            if (status.getCoordinator().isEmpty()) {
                throw CommandException.of(
                        ExitCode.NO_COORDINATOR,
                        "the versions are unknown",
                        "there is no coordinator",
                        "drover status");
            }
            printer.print(() -> ProtoJson.tree(status), () -> lines(status, printer.colours()));
            return ExitCode.DONE;
        }

        private static List<String> lines(GetStatusResponse status, boolean colours) {
            Table table = new Table().column("NODE").column("VERSION").column("LEVEL");
            status.getNodesList()
                    .forEach(node -> table.row(
                            node.getName(),
                            node.getVersion(),
                            node.hasFeatureLevel() ? node.getFeatureLevel() : "unknown"));
            int level = Math.max(FeatureLevel.FIRST, status.getSettings().getFeatureLevel());
            boolean isDue = status.getNodesList().stream().allMatch(node -> node.getFeatureLevel() > level);
            List<String> lines = new ArrayList<>(List.of(
                    "cluster functional level " + level + (isDue ? "; raise it with: drover upgrade commit" : ""), ""));
            lines.addAll(table.lines(colours));
            return lines;
        }
    }

    /** {@code drover upgrade commit}. */
    @Command(
            name = "commit",
            description = {
                "Raises the cluster functional level to the newest that all nodes know.",
                "This version has only one level, which the cluster takes by itself."
            })
    static final class Commit extends WriteCommand {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "raise the cluster functional level: afterwards, no node can be downgraded to the old version",
                    (stub, context) -> stub.commitUpgrade(CommitUpgradeRequest.newBuilder()
                            .setContext(context)
                            .build()),
                    CommitUpgradeResponse::getEffectsList);
        }
    }
}
