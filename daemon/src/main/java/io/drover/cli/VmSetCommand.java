package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code drover vm set}. */
@Command(
        name = "set",
        description = {
            "Changes a VM's settings, all of them or none.",
            "cpus, memory: only while it is off. After a change in the hypervisor, set memory to what it runs with.",
            "failback: immediate, policy or none.",
            "liveMigratable: true or false.",
            "maxRelocates, maxRestarts: restarts elsewhere and in place within failover.restartWindow, from 0.",
            "possibleOwners: comma-separated nodes, empty for any.",
            "preferredOwners: comma-separated nodes, best first.",
            "priority: high, medium, low or no-auto-start.",
            "readyAfter: how long it must have run before the VMs that start after it do; at most 1h.",
            "restartAfterShutdown: true or false. Unless it is true, a VM that is shut down from inside stays off.",
            "startAfter: comma-separated VMs that must be ready first, if they are starting too."
        })
final class VmSetCommand extends WriteCommand {
    /** The supported settings. */
    static final List<String> NAMES = List.of(
            "cpus",
            "failback",
            "liveMigratable",
            "maxRelocates",
            "maxRestarts",
            "memory",
            "possibleOwners",
            "preferredOwners",
            "priority",
            "readyAfter",
            "restartAfterShutdown",
            "startAfter");

    @Parameters(index = "0", paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME=VALUE",
            completionCandidates = Completions.class,
            description = "A setting and its new value.")
    private List<String> assignments = List.of();

    /** Shell completions. */
    static final class Completions extends Choices.Words {
        Completions() {
            super(NAMES.stream().map(each -> each + "=").toArray(String[]::new));
        }
    }

    @Override
    ExitCode run(ClusterClient client) {
        Map<String, String> values = SettingArguments.of(assignments);
        String what = values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
        return carryOutChange(
                client,
                "set VM " + name + ": " + what,
                (stub, context) -> stub.setVm(SetVmRequest.newBuilder()
                        .setContext(context)
                        .setVm(name)
                        .putAllValues(values)
                        .build()),
                SetVmResponse::getEffectsList);
    }
}
