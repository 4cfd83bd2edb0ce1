package io.drover.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.TextFormat;
import io.drover.backup.BackupFile;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.Quantities;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.AddRuleRequest;
import io.drover.proto.v1.AddVmRequest;
import io.drover.proto.v1.AffinityRule;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.Backup;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.SetConfigRequest;
import io.drover.proto.v1.StartVmRequest;
import io.drover.proto.v1.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover restore}. It makes ordinary requests, so the coordinator decides who owns each VM. */
@Command(
        name = "restore",
        description = {
            "Adds what a backup has and the cluster lacks, and ends safe mode. Running guests are adopted, never stopped.",
            "Exit code 3: something was refused; the command may be repeated."
        })
final class RestoreCommand extends WriteCommand {
    @Parameters(paramLabel = "FILE", description = "The backup.")
    private @Nullable Path file;

    @Option(
            names = "--confirmed-off",
            paramLabel = "NODE",
            description =
                    "A node of the backup that has not returned, and that you have made sure is off; may be repeated.")
    private List<String> confirmedOff = List.of();

    private final List<String> effects = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    @Override
    ExitCode run(ClusterClient client) {
        Backup backup = read();
        GetStatusResponse status = client.status();
        Backup missing = missing(backup, BackupCommand.current(client, status));
        program()
                .note("missing: " + Quantities.count(missing.getVmsCount(), "VM") + ", "
                        + Quantities.count(missing.getRulesCount(), "rule") + ", "
                        + Quantities.count(missing.getSettingsCount(), "setting"));
        if (isDryRun() || program().asks()) {
            program().note(TextFormat.printer().printToString(missing));
        }
        if (isDryRun()) {
            program().note("nothing was changed; run it without --dry-run to apply the changes");
        } else if (program().asks() && !confirmed()) {
            return ExitCode.FAILED;
        } else {
            restore(client, missing, BackupCommand.isInSafeMode(status));
        }
        ObjectNode answer = JsonNodeFactory.instance.objectNode();
        effects.forEach(answer.putArray("effects")::add);
        refusals.forEach(answer.putArray("refusals")::add);
        program()
                .printer()
                .print(() -> answer, () -> List.of(effects.size() + " done, " + refusals.size() + " refused"));
        return refusals.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED;
    }

    private Backup read() {
        try {
            return BackupFile.read(RequiredPath.of(file));
        } catch (IOException e) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    file + " is no usable backup",
                    String.valueOf(e.getMessage()),
                    "agents keep others in 'backups' in their data folder");
        }
    }

    private Backup missing(Backup backup, Backup now) {
        if (!backup.getCluster().equals(now.getCluster())) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "nothing is restored",
                    "the backup is of cluster " + backup.getCluster() + ", and this is " + now.getCluster(),
                    "name the other cluster with --agents");
        }
        // The coordinator cannot wait for a node of which it has no record.
        List<String> unknown = backup.getNodesList().stream()
                .filter(node -> !now.getNodesList().contains(node) && !confirmedOff.contains(node))
                .toList();
        if (!unknown.isEmpty()) {
            throw CommandException.of(
                    ExitCode.REFUSED,
                    "nothing is restored",
                    "these nodes have not returned, and may be running VMs: " + String.join(", ", unknown),
                    "start their agents",
                    "if you have made sure that one is off: add --confirmed-off NODE");
        }
        Backup.Builder missing = backup.toBuilder()
                .clearNodes()
                .clearVms()
                .clearRules()
                .addAllVms(without(backup.getVmsList(), now.getVmsList(), VmSpec::getName))
                .addAllRules(without(backup.getRulesList(), now.getRulesList(), AffinityRule::getName));
        now.getSettingsMap().keySet().forEach(missing::removeSettings);
        return missing.build();
    }

    private static <T> List<T> without(List<T> wanted, List<T> present, Function<T, String> name) {
        Set<String> names = present.stream().map(name).collect(Collectors.toSet());
        return wanted.stream().filter(each -> !names.contains(name.apply(each))).toList();
    }

    /** VMs start last, so that rules and paused nodes decide where. */
    private void restore(ClusterClient client, Backup missing, boolean isInSafeMode) {
        if (missing.getSettingsCount() > 0) {
            attempt(
                    "the settings are restored",
                    () -> write(
                            client,
                            (stub, context) -> stub.setConfig(SetConfigRequest.newBuilder()
                                    .setContext(context)
                                    .putAllValues(missing.getSettingsMap())
                                    .build()),
                            false));
        }
        Set<String> toStart = new LinkedHashSet<>();
        for (VmSpec vm : missing.getVmsList()) {
            attempt(vm.getName() + " is added", () -> {
                if (addOffOrAdopt(client, vm)) {
                    toStart.add(vm.getName());
                }
            });
        }
        for (AffinityRule rule : missing.getRulesList()) {
            attempt(
                    "rule " + rule.getName() + " is added",
                    () -> write(
                            client,
                            (stub, context) -> stub.addRule(AddRuleRequest.newBuilder()
                                    .setContext(context)
                                    .setRule(rule)
                                    .build()),
                            false));
        }
        for (NodeStatus node : client.status().getNodesList()) {
            // A node that has VMs was resumed after the backup.
            if (isInSafeMode
                    && missing.getPausedNodesList().contains(node.getName())
                    && node.getState() == NodeState.NODE_STATE_UP
                    && node.getVmsCount() == 0) {
                attempt(
                        node.getName() + " is paused",
                        () -> write(
                                client,
                                (stub, context) -> stub.drainNode(DrainNodeRequest.newBuilder()
                                        .setContext(context)
                                        .setNode(node.getName())
                                        .build()),
                                false));
            }
        }
        if (isInSafeMode && refusals.isEmpty()) {
            attempt(
                    "the cluster is armed",
                    () -> write(
                            client,
                            (stub, context) -> stub.arm(
                                    ArmRequest.newBuilder().setContext(context).build()),
                            false));
        }
        missing.getStoppedVmsList().forEach(toStart::remove);
        for (String vm : toStart) {
            attempt(
                    vm + " is started",
                    () -> write(
                            client,
                            (stub, context) -> stub.startVm(StartVmRequest.newBuilder()
                                    .setContext(context)
                                    .setVm(vm)
                                    .build()),
                            false));
        }
    }

    /** Returns whether the VM is off. */
    private boolean addOffOrAdopt(ClusterClient client, VmSpec vm) {
        Consumer<DesiredState> add = desired -> write(
                client,
                (stub, context) -> stub.addVm(AddVmRequest.newBuilder()
                        .setContext(context)
                        .setSpec(vm)
                        .setDesired(desired)
                        .build()),
                false);
        try {
            add.accept(DesiredState.DESIRED_STATE_OFF);
            return true;
        } catch (CommandException e) {
            if (!e.why().startsWith("it is to be off, and runs on")) {
                throw e;
            }
            add.accept(DesiredState.DESIRED_STATE_RUNNING);
            return false;
        }
    }

    /** One refusal does not hold up the rest, but the loss of the coordinator does. */
    private void attempt(String effect, Runnable change) {
        try {
            change.run();
            effects.add(effect);
            program().note(effect);
        } catch (CommandException e) {
            if (e.code() != ExitCode.REFUSED && e.code() != ExitCode.USAGE) {
                throw e;
            }
            refusals.add(e.getMessage() + ": " + e.why());
            program().note(e.text());
        }
    }
}
