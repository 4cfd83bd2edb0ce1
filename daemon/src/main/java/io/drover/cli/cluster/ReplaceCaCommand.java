package io.drover.cli.cluster;

import io.drover.cli.command.WriteCommand;
import io.drover.client.AgentList;
import io.drover.client.ClusterClient;
import io.drover.client.ClusterPoller;
import io.drover.model.problem.FaultRemedies;
import io.drover.platform.files.PrivateFiles;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.RemedyText;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.ReplaceAuthorityRequest;
import io.drover.proto.v1.ReplaceAuthorityResponse;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.tls.CertifiedKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover certs replace-ca}. */
@Command(
        name = "replace-ca",
        description = {
            "Replaces the cluster's certificate authority (CA) while VMs keep running. Safe to run again after an"
                    + " interruption.",
            "Your own credentials file is rewritten. All other issued credentials, logins and join tokens end."
        })
final class ReplaceCaCommand extends WriteCommand {

    private static final Duration ASK_EVERY = Duration.ofSeconds(1);

    private static final List<String> STAGES = List.of(
            "all nodes trust the new CA", "all nodes use certificates of the new CA", "all nodes reject the old CA");

    @Option(
            names = "--trust-only",
            description = "Stop once tls/ca.pem lists both CAs, so that you can give it to browsers or"
                    + " an external ZooKeeper ensemble.")
    private boolean trustOnly;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "The maximum time to wait. Default: 5m.")
    private Duration limit = Duration.ofMinutes(5);

    private int stagesDone;
    private List<String> obstacles = List.of();

    @Override
    protected ExitCode run(ClusterClient client) {
        Path file = ownCredentials();
        ReplaceAuthorityRequest.Builder request =
                ReplaceAuthorityRequest.newBuilder().setTrustOnly(trustOnly);
        ReplaceAuthorityResponse plan = call(client, request, true);
        if (isDryRun()) {
            print(plan, preview(plan, file));
            program().note("nothing was changed; run it without --dry-run to apply the changes");
            return plan.getObstaclesCount() > 0 ? ExitCode.REFUSED : ExitCode.DONE;
        }
        preview(plan, file).forEach(program()::note);
        if (!program().isAnsweredFor()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "'drover certs replace-ca' needs confirmation; nothing was changed",
                    "it ends all issued credentials, and there is no terminal to ask for confirmation",
                    "add --yes if you are sure");
        } else if (program().asks() && !confirmed()) {
            return ExitCode.FAILED;
        }
        request.setReplaces(plan.getReplaces()).addAllAbsentNodes(plan.getAbsentNodesList());
        try {
            ReplaceAuthorityResponse last = replace(request, file).toBuilder()
                    .clearEnding()
                    .addAllEnding(plan.getEndingList())
                    .build();
            print(
                    last,
                    trustOnly
                            ? List.of("tls/ca.pem lists both CAs; to finish: drover certs replace-ca")
                            : whatNext(last));
            return ExitCode.DONE;
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.FAILED,
                    file + " was not rewritten",
                    e.toString(),
                    "fix the cause, then run this command again");
        }
    }

    private Path ownCredentials() {
        Path file = AgentList.credentialsFile(program().surroundings())
                .orElseThrow(() -> CommandException.of(
                        ExitCode.USAGE,
                        "the CA is not replaced",
                        "this needs a secured cluster and an administrator's credentials",
                        "put the path of your credentials file in " + AgentList.CREDENTIALS_VARIABLE))
                .toAbsolutePath();
        if (!Files.isWritable(file.resolveSibling("."))) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "the CA is not replaced",
                    "your new credentials could not be written to " + file,
                    "run this on a host, as an administrator");
        }
        return file;
    }

    private ReplaceAuthorityResponse replace(ReplaceAuthorityRequest.Builder request, Path file) throws IOException {
        Deadline end = MonotonicClock.SYSTEM.in(limit);
        ReplaceAuthorityResponse answer = advance(request, end);
        while (answer.hasCredentials()) {
            PrivateFiles.write(file.toRealPath(), answer.getCredentials());
            program().note("wrote your new credentials to " + file);
            answer = advance(request, end);
        }
        // The file lists the old CA after the certificate and its issuer, unless an agent has rewritten it.
        CertifiedKey own = CertifiedKey.read(file);
        if (!trustOnly && own.chain().size() > 2) {
            PrivateFiles.write(
                    file.toRealPath(), new CertifiedKey(own.key(), own.chain().subList(0, 2)).toPem());
        }
        return answer;
    }

    /** Connects with what the credentials file holds now, and returns at the end or with new credentials. */
    private ReplaceAuthorityResponse advance(ReplaceAuthorityRequest.Builder request, Deadline end) {
        try (ClusterClient client = program().client()) {
            while (!end.isOver()) {
                try {
                    ReplaceAuthorityResponse answer = call(client, request, false);
                    show(answer.getStageValue(), answer.getObstaclesList());
                    if (answer.hasCredentials() || answer.getStageValue() >= (trustOnly ? 1 : STAGES.size())) {
                        return answer;
                    }
                } catch (CommandException e) {
                    if (e.code() == ExitCode.USAGE || e.code() == ExitCode.REFUSED) {
                        throw e;
                    }
                    show(
                            stagesDone,
                            List.of(
                                    e.code() == ExitCode.NO_COORDINATOR
                                            ? "there is no coordinator"
                                            : e.getMessage()
                                                    + e.why()
                                                            .lines()
                                                            .findFirst()
                                                            .map(why -> ": " + why)
                                                            .orElse("")));
                }
                ClusterPoller.pause(ASK_EVERY);
            }
        }
        throw CommandException.of(
                ExitCode.DEADLINE,
                "the replacement did not finish within " + limit.toSeconds() + " s, so the old CA may still be trusted",
                String.join("\n", obstacles),
                "run this command again to continue",
                "drover status");
    }

    private ReplaceAuthorityResponse call(
            ClusterClient client, ReplaceAuthorityRequest.Builder request, boolean isDry) {
        return write(
                client,
                (stub, context) -> ClusterClient.access(stub)
                        .replaceAuthority(request.setContext(context).build()),
                isDry,
                WITH_HOSTS);
    }

    private void show(int stage, List<String> waiting) {
        for (; stagesDone < stage; stagesDone++) {
            program().note("done (" + (stagesDone + 1) + " of " + STAGES.size() + "): " + STAGES.get(stagesDone));
        }
        waiting.stream()
                .filter(each -> !obstacles.contains(each))
                .forEach(each -> program().note("waiting: " + each));
        obstacles = waiting;
    }

    private static List<String> preview(ReplaceAuthorityResponse plan, Path file) {
        List<String> lines = new ArrayList<>(List.of(
                (plan.getStageValue() > 0 ? "continue to replace" : "replace") + " the cluster's CA; VMs keep running",
                "  " + file + " and each host's admin.pem get new credentials; copies of them stop working",
                "  all logins, login links and join tokens end"));
        plan.getEndingList().stream()
                .map(each -> "  the credentials of " + each.getName() + " (" + each.getRole() + ") stop working")
                .distinct()
                .forEach(lines::add);
        plan.getAbsentNodesList().forEach(node -> lines.add("  " + node + " is down, and will need a token to rejoin"));
        plan.getObstaclesList().forEach(each -> lines.add("  blocked: " + each));
        return lines;
    }

    private static List<String> whatNext(ReplaceAuthorityResponse done) {
        List<String> lines = new ArrayList<>(List.of("the CA is replaced"));
        done.getEndingList().stream()
                .map(each -> "to do: drover certs issue \"" + each.getName() + "\" --role " + each.getRole())
                .distinct()
                .forEach(lines::add);
        done.getAbsentNodesList()
                .forEach(node ->
                        lines.add("to do when " + node + " is back: " + RemedyText.of(FaultRemedies.rejoin(node))));
        lines.add("to do if browsers trust the old CA: replace it with tls/ca.pem");
        return lines;
    }

    private void print(ReplaceAuthorityResponse answer, List<String> lines) {
        program().printer().print(() -> ProtoJson.tree(answer), () -> lines);
    }
}
