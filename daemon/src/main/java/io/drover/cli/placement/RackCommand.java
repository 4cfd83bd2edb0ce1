package io.drover.cli.placement;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Table;
import io.drover.client.ClusterClient;
import io.drover.model.text.NameMatch;
import io.drover.model.text.NearMiss;
import io.drover.model.text.RateText;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.Rack;
import io.drover.proto.v1.RemoveRackRequest;
import io.drover.proto.v1.RemoveRackResponse;
import io.drover.proto.v1.SetRackRequest;
import io.drover.proto.v1.SetRackResponse;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code drover rack}. */
@Command(
        name = "rack",
        description = "Assigns nodes to racks and sites (fault domains)."
                + " Rules and migration scheduling use these assignments.",
        subcommands = {RackCommand.ListRacks.class, RackCommand.SetRack.class, RackCommand.Remove.class})
public final class RackCommand {

    /** {@code drover rack list}. */
    @Command(name = "list", description = "Lists the racks.")
    static final class ListRacks extends BaseCommand.Client {

        @Override
        protected ExitCode run(ClusterClient client) {
            List<Rack> racks = client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))
                    .getRacksList();
            Table table = new Table()
                    .column("RACK")
                    .column("SITE")
                    .numbers("LINK")
                    .numbers("UPLINK")
                    .column("NODES");
            racks.forEach(rack -> table.row(
                    rack.getName(),
                    rack.getSite(),
                    rate(rack.getLink()),
                    rate(rack.getUplink()),
                    String.join(", ", rack.getNodesList())));
            Printer printer = program().printer();
            printer.print(() -> ProtoJson.array(racks), () -> table.lines(printer.colours()));
            return ExitCode.DONE;
        }

        private static String rate(long bytes) {
            return bytes == 0 ? "" : RateText.format(bytes);
        }
    }

    /** {@code drover rack set}. */
    @Command(
            name = "set",
            description = "Adds a rack, or replaces the rack with that name."
                    + " The nodes are removed from their previous racks.")
    static final class SetRack extends WriteCommand {

        @Parameters(index = "0", paramLabel = "RACK", description = "Name of the rack.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                split = ",",
                paramLabel = "NODE",
                description = "Names of the nodes in the rack.")
        private List<String> nodes = List.of();

        @Option(
                names = "--site",
                paramLabel = "SITE",
                description = "The site that contains the rack. Default: the rack counts as a separate site.")
        private String site = "";

        @Option(
                names = "--link",
                paramLabel = "RATE",
                converter = Rates.class,
                description =
                        "The bandwidth of each host's migration network, such as 10Gbit. Default: placement.link.")
        private long link;

        @Option(
                names = "--uplink",
                paramLabel = "RATE",
                converter = Rates.class,
                description = "The bandwidth between this rack and other racks. Default: unlimited.")
        private long uplink;

        @Override
        protected ExitCode run(ClusterClient client) {
            Rack rack = Rack.newBuilder()
                    .setName(name)
                    .setSite(site)
                    .addAllNodes(nodes)
                    .setLink(link)
                    .setUplink(uplink)
                    .build();
            ExitCode code = carryOutChange(
                    client,
                    "set rack " + name + ": " + String.join(", ", nodes),
                    (stub, context) -> stub.setRack(SetRackRequest.newBuilder()
                            .setContext(context)
                            .setRack(rack)
                            .build()),
                    SetRackResponse::getEffectsList);
            List<String> known = client.status().getNodesList().stream()
                    .map(NodeStatus::getName)
                    .toList();
            nodes.stream()
                    .filter(node -> NameMatch.ofNode(node, known).isEmpty())
                    .forEach(node ->
                            program().note("the cluster has no node " + node + " yet" + NearMiss.hint(node, known)));
            return code;
        }
    }

    /** {@code drover rack remove}. */
    @Command(name = "remove", description = "Removes a rack. Each of its nodes then counts as a separate rack.")
    static final class Remove extends WriteCommand {

        @Parameters(paramLabel = "RACK", description = "Name of the rack.")
        private String name = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "remove rack " + name,
                    (stub, context) -> stub.removeRack(RemoveRackRequest.newBuilder()
                            .setContext(context)
                            .setName(name)
                            .build()),
                    RemoveRackResponse::getEffectsList);
        }
    }

    /** Converts a rate to bytes per second. */
    static final class Rates implements ITypeConverter<Long> {

        @Override
        public Long convert(String text) {
            try {
                return RateText.parse(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("rate '" + text + "' (expected: such as 10Gbit, 100Mbit or 120MiB)");
            }
        }
    }
}
