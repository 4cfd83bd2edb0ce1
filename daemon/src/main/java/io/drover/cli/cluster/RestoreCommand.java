package io.drover.cli.cluster;

import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.text.Summaries;
import io.drover.platform.backup.BackupFile;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AffinityRule;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.IntegrationRecord;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.Rack;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.SetIntegrationRequest;
import io.drover.proto.v1.SetRackRequest;
import io.drover.proto.v1.VmSpec;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** {@code drover restore}. It makes ordinary requests, so the coordinator decides who owns each VM. */
@Command(
        name = "restore",
        description = {
            "Restores missing entries of the cluster database from a backup. Also ends safe mode."
                    + " Running VMs are added in their current state, and are never stopped.",
            "Exit code 3: the restore, or a part of it, was refused. It is safe to run the command again."
        })
public final class RestoreCommand extends WriteCommand {
    @Parameters(paramLabel = "FILE", description = "The backup file.")
    private @Nullable Path file;

    @Option(
            names = "--confirmed-off",
            paramLabel = "NODE",
            description = "Confirm that a node in the backup, which has not rejoined the cluster, is powered off."
                    + " May be repeated.")
    private List<String> confirmedOff = List.of();

    /**
     * One change.
     *
     * @param isEssential whether its refusal ends the restore, because VMs must not start without it
     */
    record Step(String text, boolean isEssential, Runnable change) {}

    private final List<String> effects = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    @Override
    protected ExitCode run(ClusterClient client) {
        Backup backup = read();
        GetStatusResponse status = client.status();
        Backup missing = missing(backup, BackupCommand.current(client, status), BackupCommand.isInSafeMode(status));
        List<Step> plan = plan(client, missing, status);
        if (isDryRun() || program().asks()) {
            plan.forEach(step -> program().note(step.text()));
        }
        if (isDryRun()) {
            plan.forEach(step -> effects.add(step.text()));
            program().note("nothing was changed; run it without --dry-run to apply the changes");
        } else if (program().asks() && !confirmed()) {
            return ExitCode.FAILED;
        } else {
            plan.forEach(this::attempt);
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        effects.forEach(answer.putArray("effects")::add);
        refusals.forEach(answer.putArray("refusals")::add);
        program()
                .printer()
                .print(
                        () -> answer,
                        () -> List.of(effects.size() + (isDryRun() ? " planned, " : " done, ") + refusals.size()
                                + " refused"));
        return refusals.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private Backup read() {
        try {
            return BackupFile.read(RequiredPath.of(file));
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    file + " is not a usable backup",
                    String.valueOf(e.getMessage()),
                    "try one of the automatic backups, under 'backups' in an agent's data folder");
        }
    }

    private Backup missing(Backup backup, Backup now, boolean isInSafeMode) {
        if (!backup.getCluster().equals(now.getCluster())) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "nothing was restored",
                    "the backup is of cluster " + backup.getCluster() + ", and this is " + now.getCluster(),
                    "connect to the backup's cluster with --agents");
        }
        // The coordinator cannot wait for a node of which it has no record.
        List<String> unknown = backup.getNodesList().stream()
                .filter(node -> !now.getNodesList().contains(node) && !confirmedOff.contains(node))
                .toList();
        if (!unknown.isEmpty()) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "nothing was restored",
                    "these nodes have not rejoined, and may be running VMs: " + String.join(", ", unknown),
                    "start their agents",
                    "if you have verified that a node is off: add --confirmed-off NODE");
        }
        Backup.Builder missing = backup.toBuilder()
                .clearNodes()
                .clearVms()
                .clearRules()
                .clearRacks()
                .clearIntegrations()
                .addAllIntegrations(
                        without(backup.getIntegrationsList(), now.getIntegrationsList(), IntegrationCommand::title))
                .addAllRacks(without(backup.getRacksList(), now.getRacksList(), Rack::getName))
                .addAllVms(without(backup.getVmsList(), now.getVmsList(), VmSpec::getName))
                .addAllRules(without(backup.getRulesList(), now.getRulesList(), AffinityRule::getName));
        try {
            return missing.clearSettings()
                    .putAllSettings(BackupFile.settingsToRestore(backup, now, isInSafeMode && now.getVmsCount() == 0))
                    .build();
        } catch (IllegalArgumentException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was restored",
                    String.valueOf(e.getMessage()),
                    "use the version of Drover that has made the backup, or a later one");
        }
    }

    private static <T> List<T> without(List<T> wanted, List<T> present, Function<T, String> name) {
        Set<String> names = present.stream().map(name).collect(Collectors.toSet());
        return wanted.stream().filter(each -> !names.contains(name.apply(each))).toList();
    }

    /** VMs come last, so that rules and paused nodes decide where they start, and the most important first. */
    private List<Step> plan(ClusterClient client, Backup missing, GetStatusResponse status) {
        boolean isInSafeMode = BackupCommand.isInSafeMode(status);
        List<Step> steps = new ArrayList<>();
        if (missing.getSettingsCount() > 0) {
            SetConfigRequest.Builder request = SetConfigRequest.newBuilder().putAllValues(missing.getSettingsMap());
            steps.add(new Step(
                    "set " + Summaries.all(missing.getSettingsMap().entrySet()),
                    true,
                    call(
                            client,
                            (stub, context) ->
                                    stub.setConfig(request.setContext(context).build()))));
        }
        for (Rack rack : missing.getRacksList()) {
            SetRackRequest.Builder request = SetRackRequest.newBuilder().setRack(rack);
            steps.add(new Step(
                    "add rack " + rack.getName(),
                    true,
                    call(
                            client,
                            (stub, context) ->
                                    stub.setRack(request.setContext(context).build()))));
        }
        for (IntegrationRecord integration : missing.getIntegrationsList()) {
            SetIntegrationRequest.Builder request =
                    SetIntegrationRequest.newBuilder().setRestored(integration);
            steps.add(new Step(
                    "add " + IntegrationCommand.title(integration),
                    false,
                    call(
                            client,
                            (stub, context) -> stub.setIntegration(
                                    request.setContext(context).build()))));
        }
        for (AffinityRule rule : missing.getRulesList()) {
            AddRuleRequest.Builder request = AddRuleRequest.newBuilder().setRule(rule);
            steps.add(new Step(
                    "add rule " + rule.getName(),
                    true,
                    call(
                            client,
                            (stub, context) ->
                                    stub.addRule(request.setContext(context).build()))));
        }
        for (NodeStatus node : status.getNodesList()) {
            if (isInSafeMode && missing.getPausedNodesList().contains(node.getName()) && !BackupFile.isDrained(node)) {
                DrainNodeRequest.Builder request = DrainNodeRequest.newBuilder().setNode(node.getName());
                steps.add(new Step(
                        "drain " + node.getName(),
                        false,
                        call(
                                client,
                                (stub, context) -> stub.drainNode(
                                        request.setContext(context).build()))));
            }
        }
        steps.addAll(new RestoredVms(this, client).steps(missing, status));
        if (isInSafeMode) {
            steps.add(new Step("resume automatic failover", false, () -> arm(client)));
        }
        return steps;
    }

    private Runnable call(ClusterClient client, BiFunction<ClusterServiceBlockingStub, RequestContext, ?> request) {
        return () -> write(client, request, false);
    }

    private void arm(ClusterClient client) {
        if (!refusals.isEmpty()) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "the cluster stays in safe mode",
                    "part of the backup was not restored",
                    "run this command again, or leave safe mode without the missing entries: drover failover resume");
        }
        write(
                client,
                (stub, context) ->
                        stub.arm(ArmRequest.newBuilder().setContext(context).build()),
                false);
    }

    static boolean isRefusal(CommandException failure) {
        return failure.code() == ExitCode.REFUSED || failure.code() == ExitCode.USAGE;
    }

    private void attempt(Step step) {
        try {
            step.change().run();
            effects.add(step.text());
            program().note("done: " + step.text());
        } catch (CommandException e) {
            if (step.isEssential() || !isRefusal(e)) {
                throw e;
            }
            refusals.add(e.getMessage() + ": " + e.why());
            program().note(e.text());
        }
    }
}
