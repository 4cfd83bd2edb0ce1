package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.Table;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.CreateLoginLinkRequest;
import io.drover.proto.v1.CreateLoginLinkResponse;
import io.drover.proto.v1.EndLoginsRequest;
import io.drover.proto.v1.EndLoginsResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.ListLoginsRequest;
import io.drover.proto.v1.LoginStatus;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover web-ui}. */
@Command(
        name = "web-ui",
        description = "Prints a one-time login link for the web UI."
                + " For an unauthenticated cluster, prints the address of the web UI.",
        subcommands = {PageCommand.ListLogins.class, PageCommand.LogOut.class})
public final class PageCommand extends BaseCommand.Client {
    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "The user name to record in events. Only administrators can set it."
                    + " Default: the name in your credentials.")
    private String name = "";

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "viewer, operator or administrator. Default: your role.")
    private String role = "";

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "How long the link is valid, at most 1h. Default: 5m.")
    private @Nullable Duration lifetime;

    @Override
    protected ExitCode run(ClusterClient client) {
        CreateLoginLinkResponse link = client.hasCredentials() ? link(client) : openPage(client.status());
        program().printer().print(() -> ProtoJson.tree(link), () -> List.of(link.getUrl()));
        if (link.hasExpires()) {
            program()
                    .note("the link works once, until "
                            + Quantities.date(
                                    link.getExpires(), program().surroundings().zone()));
        }
        return ExitCode.DONE;
    }

    private CreateLoginLinkResponse link(ClusterClient client) {
        CreateLoginLinkRequest.Builder request = CreateLoginLinkRequest.newBuilder()
                .setContext(RequestContext.newBuilder().setReason(program().reason()))
                .setName(name)
                .setRole(role);
        if (lifetime != null) {
            request.setLifetime(Quantities.toProto(lifetime));
        }
        return client.read(stub -> ClusterClient.access(stub).createLoginLink(request.build()));
    }

    private static CreateLoginLinkResponse openPage(GetStatusResponse status) {
        String address = Lookup.node(status, status.getAnsweredBy()).getHttpAddress();
        return CreateLoginLinkResponse.newBuilder()
                .setUrl("http://" + address + "/")
                .build();
    }

    /** {@code drover web-ui logins}. */
    @Command(name = "logins", description = "Lists the users who are logged in to the web UI.")
    static final class ListLogins extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            List<LoginStatus> all = client.read(
                            stub -> ClusterClient.access(stub).listLogins(ListLoginsRequest.getDefaultInstance()))
                    .getLoginsList();
            Table table = new Table().column("NAME").column("ROLE").column("UNTIL");
            all.forEach(each -> table.row(
                    each.getName(),
                    each.getRole(),
                    Quantities.date(each.getExpires(), program().surroundings().zone())));
            program()
                    .printer()
                    .print(
                            () -> ProtoJson.array(all),
                            () -> table.isEmpty()
                                    ? List.of("nobody is logged in")
                                    : table.lines(program().colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover web-ui logout}. */
    @Command(
            name = "logout",
            description = "Logs a user out of the web UI, and withdraws their unopened links."
                    + " This takes effect on all hosts within seconds.")
    static final class LogOut extends WriteCommand {
        @Parameters(
                paramLabel = "NAME",
                description = "The user, as listed by 'drover web-ui logins' or as named in a link.")
        private String name = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "log " + name + " out",
                    (stub, context) -> ClusterClient.access(stub)
                            .endLogins(EndLoginsRequest.newBuilder()
                                    .setContext(context)
                                    .setName(name)
                                    .build()),
                    EndLoginsResponse::getEffectsList);
        }
    }
}
