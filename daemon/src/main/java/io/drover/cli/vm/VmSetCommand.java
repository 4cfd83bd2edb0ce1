package io.drover.cli.vm;

import io.drover.cli.command.SettingArguments;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.settings.SettingDefinition;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.SetVmRequest;
import io.drover.proto.v1.SetVmResponse;
import io.drover.proto.v1.SetVmsRequest;
import io.drover.shell.ExitCode;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;

/** {@code drover vm set}. */
@Command(
        name = "set",
        description = "Changes the settings of VMs. If one value is rejected for a VM, none of that VM's"
                + " settings are changed. An empty value, 'NAME=', restores the default.",
        modelTransformer = VmSetCommand.Help.class)
final class VmSetCommand extends WriteCommand {
    @Parameters(
            index = "0",
            paramLabel = "VM",
            description = "Name of the VM, or a pattern with * and ?. You can list several before the settings.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "NAME=VALUE",
            completionCandidates = Completions.class,
            description = "A setting and its new value.")
    private List<String> assignments = List.of();

    /** Adds the settings to the help. */
    static final class Help implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            Stream<String> settings = VmSpec.SETTINGS.all().stream()
                    .map(setting -> setting.term() + ": " + setting.meaning() + "." + byDefault(setting));
            command.usageMessage()
                    .description(Stream.concat(Stream.of(command.usageMessage().description()), settings)
                            .toArray(String[]::new));
            return command;
        }

        private static String byDefault(SettingDefinition setting) {
            return setting.defaultText().isEmpty()
                    ? ""
                    : " Default: " + setting.show(setting.byDefault().orElseThrow()) + ".";
        }
    }

    /** Shell completions. */
    static final class Completions implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return VmSpec.SETTINGS.all().stream()
                    .map(setting -> setting.term() + "=")
                    .iterator();
        }
    }

    @Override
    protected ExitCode run(ClusterClient client) {
        // If there is no setting at all, the first word is taken for a mistyped one.
        int firstSetting = IntStream.range(0, assignments.size())
                .filter(i -> assignments.get(i).contains("="))
                .findFirst()
                .orElse(0);
        Map<String, String> values = SettingArguments.of(assignments.subList(firstSetting, assignments.size()));
        List<String> names = Stream.concat(Stream.of(name), assignments.stream().limit(firstSetting))
                .toList();
        String what = values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(", "));
        UnaryOperator<String> title = vm -> "set VM " + vm + ": " + what;
        return new VmNames(names)
                .act(
                        client,
                        vm -> carryOutChange(
                                client,
                                title.apply(vm),
                                (stub, context) -> stub.setVm(SetVmRequest.newBuilder()
                                        .setContext(context)
                                        .setVm(vm)
                                        .putAllValues(values)
                                        .build()),
                                SetVmResponse::getEffectsList),
                        vms -> new VmWish(
                                        this,
                                        client,
                                        vms,
                                        title,
                                        (stub, context, skip) -> stub.setVms(SetVmsRequest.newBuilder()
                                                .setContext(context)
                                                .addAllVms(vms)
                                                .setSkip(skip)
                                                .putAllValues(values)
                                                .build()))
                                .carryOut(result -> told(result.getChanged().getEffectsList())));
    }
}
