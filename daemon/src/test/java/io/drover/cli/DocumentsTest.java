package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.drover.cli.command.RootCommand;
import io.drover.cli.host.HostCommand;
import io.drover.cli.node.NodeCommand;
import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.model.Labelled;
import io.drover.model.Limits;
import io.drover.model.event.EventKind;
import io.drover.model.event.Grounds;
import io.drover.model.problem.Cause;
import io.drover.model.problem.FailoverAdviceKind;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.problem.RefusalCode;
import io.drover.model.problem.UnknownWait;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.SettingTable;
import io.drover.model.vm.Protection;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.model.vm.ReplicationHealth;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.CertificateStatus;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.DrainNodeResponse;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ExplainVmResponse;
import io.drover.proto.v1.GetCapacityResponse;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HostFinding;
import io.drover.proto.v1.HostState;
import io.drover.proto.v1.Inspection;
import io.drover.proto.v1.LoginStatus;
import io.drover.proto.v1.MigrateVmResponse;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.RehearsalReport;
import io.drover.proto.v1.RuleStatus;
import io.drover.proto.v1.Setting;
import io.drover.proto.v1.SmokeTestResult;
import io.drover.proto.v1.VmStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Holds the documents and the program together. */
class DocumentsTest {
    private static final Path DOCS = Path.of("..", "docs", "reference");
    private static final Path PROTO = Path.of("..", "proto", "src", "main", "proto", "drover", "v1");

    @TempDir
    private Path home;

    @Test
    void everyCommandHasHelpAndADescription() {
        for (CommandSpec command : commands()) {
            String[] path = command.qualifiedName().split(" ", -1);
            String[] args = new String[path.length];
            System.arraycopy(path, 1, args, 0, path.length - 1);
            args[path.length - 1] = "--help";
            Run.Result result = new Run(home).drover(args);
            assertThat(result.exit()).as(command.qualifiedName()).isZero();
            assertThat(result.out()).startsWith("Usage: " + command.qualifiedName());
            assertThat(command.usageMessage().description())
                    .as(command.qualifiedName())
                    .isNotEmpty();
            command.options()
                    .forEach(option -> assertThat(option.description())
                            .as(command.qualifiedName() + " " + option.longestName())
                            .isNotEmpty());
        }
    }

    @Test
    void commandsAreDocumented() throws IOException {
        Golden.assertFile(DOCS.resolve("commands.md"), new CommandsDocument(commands()).text());
    }

    @Test
    void jsonIsDocumented() throws IOException {
        StringBuilder text = new StringBuilder(Files.readString(Path.of("src/test/resources/cli/json-head.md")));
        Map<String, String> comments = comments();
        Map<String, Descriptor> messages = new LinkedHashMap<>();
        Map<String, EnumDescriptor> enums = new LinkedHashMap<>();
        for (Descriptor root : List.of(
                GetStatusResponse.getDescriptor(),
                VmStatus.getDescriptor(),
                OperationRecord.getDescriptor(),
                Event.getDescriptor(),
                QuorumStatus.getDescriptor(),
                Setting.getDescriptor(),
                RuleStatus.getDescriptor(),
                ExplainVmResponse.getDescriptor(),
                GetCapacityResponse.getDescriptor(),
                GetIncidentResponse.getDescriptor(),
                DiscoveredVm.getDescriptor(),
                CertificateStatus.getDescriptor(),
                LoginStatus.getDescriptor(),
                HostState.getDescriptor(),
                HostFinding.getDescriptor(),
                SmokeTestResult.getDescriptor(),
                Inspection.getDescriptor(),
                RehearsalReport.getDescriptor())) {
            collect(root, messages, enums);
        }
        for (FieldDescriptor field : List.of(
                DrainNodeResponse.getDescriptor().findFieldByName("plan"),
                MigrateVmResponse.getDescriptor().findFieldByName("report"))) {
            collect(field.getMessageType(), messages, enums);
        }
        messages.values().forEach(message -> append(message, comments, text));
        text.append("## Enumerations\n");
        enums.values().forEach(words -> append(words, comments, text));
        Golden.assertFile(DOCS.resolve("json.md"), text.toString());
    }

    @Test
    void labelsAreDocumented() throws IOException {
        StringBuilder text = new StringBuilder("""
            # Labels

            Generated by `DocumentsTest`; do not edit.

            Programs should rely on these labels in [JSON](json.md), metrics and notifications, because any sentence may be
            reworded. A label never changes. A later release may add more, and report a more specific label in place of a general one.
            """);
        for (Class<? extends Labelled> type : List.of(
                FaultKind.class,
                FaultRemedy.class,
                Cause.class,
                EventKind.class,
                Grounds.class,
                ObstacleKind.class,
                ActionKind.class,
                ActionOption.class,
                RefusalCode.class,
                UnknownWait.class,
                FailoverAdviceKind.class,
                ReplicationHealth.class,
                ReplicationRole.class,
                ReplicationState.class,
                ReplicationFindingKind.class,
                Protection.class,
                StartAction.class)) {
            String source =
                    Files.readString(Path.of("src/main/java", type.getName().replace('.', '/') + ".java"));
            text.append("\n## " + type.getSimpleName() + "\n\n| Label | Meaning |\n|---|---|\n");
            for (Labelled each : type.getEnumConstants()) {
                Matcher comment = Pattern.compile("/\\*\\* (.*) \\*/\\s+" + each.name() + "\\b")
                        .matcher(source);
                assertThat(comment.find())
                        .as("a comment of one line on " + each)
                        .isTrue();
                text.append("| `" + each.label() + "` | " + comment.group(1) + " |\n");
            }
        }
        Golden.assertFile(DOCS.resolve("labels.md"), text.toString());
    }

    @Test
    void settingsAndLimitsAreDocumented() throws IOException {
        StringBuilder text = new StringBuilder("""
            # Settings and limits

            Generated by `DocumentsTest`; do not edit.

            ## The cluster's settings

            Change them with `drover config set NAME=VALUE`. See [how to choose](../concepts.md#choosing-the-settings).
            `lease.toleratedInterruption` is not stored: it sets `lease.duration`. JSON has the
            [other names of the glossary](../glossary.md).
            """);
        append(ClusterSettings.SETTINGS, text);
        text.append("""

            ## A VM's settings

            Change them with `drover vm set VM NAME=VALUE`, or give them to `drover vm add` with `--set`.
            """);
        append(VmSpec.SETTINGS, text);
        text.append(String.format(
                Locale.ROOT,
                """

                ## Limits

                Real agents have not run at these limits. See [large clusters](../benchmarks.md#large-clusters).

                | What | At most | Tested with |
                |---|---|---|
                | nodes | %,d | records on a real ZooKeeper server; 16 real agents; more only in the simulator |
                | VMs | %,d | unit tests of admission, paging and message size; 2,000 with real agents; the simulator |
                | VMs on one node | %,d | a unit test; real agents monitor 1,000 and fail over 100; the simulator fails over 1,000 |
                | rules | %,d | a unit test of admission |
                | VM names in all rules | %,d | a unit test of admission |
                | finished operations kept | %,d | a unit test |
                | their steps | %,d | a unit test |
                """,
                Limits.NODES,
                Limits.VMS,
                Limits.VMS_PER_NODE,
                Limits.RULES,
                Limits.NAMES_IN_RULES,
                OperationHistory.OPERATIONS_KEPT,
                OperationHistory.STEPS_KEPT));
        Golden.assertFile(DOCS.resolve("settings.md"), text.toString());
    }

    @Test
    void completionScriptsKnowTheCommands() {
        assertThat(new Run(home).drover("completion", "bash").out())
                .contains("function _picocli_drover_node_drain()", "--deadline")
                .contains(
                        "function _picocli_drover_quorum_removevoter()", "function _picocli_drover_failover_suspend()")
                .contains("\"live\" \"quick\" \"restart\"", "\"together\" \"separate\"", "\"priority=\"");
        assertThat(new Run(home).drover("completion", "zsh").out()).contains("bashcompinit");
        assertThat(new Run(home).drover("completion", "powershell").out())
                .contains("Register-ArgumentCompleter -Native -CommandName drover")
                .contains("'node drain' = '--agents --deadline --dry-run --force")
                .contains("'quorum' = '--agents", " add-voter force remove-voter show'")
                .contains(
                        " separate together'",
                        " priority= protection= readyAfter= readyWhen= resetAfter= restartAfterShutdown= startAfter= stopForMaintenance='");
        assertThat(new Run(home).drover("completion", "fish").exit()).isEqualTo(2);
    }

    private List<CommandSpec> commands() {
        List<CommandSpec> commands = new ArrayList<>();
        collect(CommandTree.whole(new RootCommand(new Run(home).surroundings())), commands);
        return commands;
    }

    private static void collect(CommandLine command, List<CommandSpec> commands) {
        commands.add(command.getCommandSpec());
        // Aliases are described once, under their main name.
        List<Class<?>> aliases = command.getCommand() instanceof HostCommand
                ? List.of(NodeCommand.class
                        .getAnnotation(CommandLine.Command.class)
                        .subcommands())
                : List.of();
        command.getSubcommands().values().stream()
                .distinct()
                .filter(sub -> !aliases.contains(sub.getCommand().getClass()))
                .forEach(sub -> collect(sub, commands));
    }

    private static void collect(
            Descriptor message, Map<String, Descriptor> messages, Map<String, EnumDescriptor> enums) {
        if (!message.getFullName().startsWith("drover.") || messages.put(message.getName(), message) != null) {
            return;
        }
        for (FieldDescriptor field : message.getFields()) {
            switch (field.getJavaType()) {
                case MESSAGE -> collect(field.getMessageType(), messages, enums);
                case ENUM -> enums.put(field.getEnumType().getName(), field.getEnumType());
                default -> {}
            }
        }
    }

    private static void append(Descriptor message, Map<String, String> comments, StringBuilder text) {
        text.append("## ").append(message.getName()).append("\n\n");
        String comment = comments.getOrDefault(message.getName(), "");
        text.append(comment.isEmpty() ? "" : comment + "\n\n");
        text.append("| field | type | meaning |\n|---|---|---|\n");
        for (FieldDescriptor field : message.getFields()) {
            String absent = field.hasPresence() ? ", may be absent" : "";
            text.append("| `")
                    .append(field.getJsonName())
                    .append("` | ")
                    .append(type(field))
                    .append(absent);
            text.append(" | ").append(comments.getOrDefault(message.getName() + "." + field.getName(), ""));
            text.append(" |\n");
        }
        text.append('\n');
    }

    private static void append(EnumDescriptor words, Map<String, String> comments, StringBuilder text) {
        String prefix = words.getValues().get(0).getName().replace("UNSPECIFIED", "");
        text.append("\n**").append(words.getName()).append("**:");
        String separator = " ";
        for (int i = 1; i < words.getValues().size(); i++) {
            String name = words.getValues().get(i).getName();
            String comment = comments.getOrDefault(words.getName() + "." + name, "");
            StringBuilder word = new StringBuilder();
            for (String part : name.substring(prefix.length()).split("_", -1)) {
                word.append(part.charAt(0)).append(part.substring(1).toLowerCase(Locale.ROOT));
            }
            text.append(separator).append('`').append(word).append('`');
            text.append(comment.isEmpty() ? "" : " (" + comment.replaceAll("\\.$", "") + ")");
            separator = ", ";
        }
        text.append(".\n");
    }

    private static String type(FieldDescriptor field) {
        String single = switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE -> "number";
            case BOOLEAN -> "boolean";
            case STRING, BYTE_STRING -> "string";
            case ENUM -> field.getEnumType().getName();
            case MESSAGE ->
                switch (field.getMessageType().getFullName()) {
                    case "google.protobuf.Timestamp" -> "time";
                    case "google.protobuf.Duration" -> "seconds";
                    default -> field.getMessageType().getName();
                };
        };
        return field.isRepeated() ? "list of " + single : single;
    }

    /** The comments of the wire's own description, by {@code Message}, {@code Message.field} and {@code Enum.VALUE}. */
    private static Map<String, String> comments() throws IOException {
        Map<String, String> comments = new LinkedHashMap<>();
        Pattern block = Pattern.compile("^(?:message|enum) (\\w+) \\{.*");
        Pattern entry = Pattern.compile("^\\s+(?:repeated |optional )?(?:[\\w.]+ )?(\\w+) = \\d+;.*");
        for (String name : List.of(
                "common.proto",
                "records.proto",
                "cluster_service.proto",
                "host.proto",
                "inspection.proto",
                "access.proto",
                "rehearsal.proto")) {
            StringBuilder comment = new StringBuilder();
            String owner = "";
            for (String line : Files.readAllLines(PROTO.resolve(name))) {
                Matcher begins = block.matcher(line);
                Matcher has = entry.matcher(line);
                if (line.strip().startsWith("//")) {
                    comment.append(comment.length() == 0 ? "" : " ")
                            .append(line.strip().substring(2).strip());
                    continue;
                }
                if (begins.matches()) {
                    owner = begins.group(1);
                    comments.put(owner, comment.toString());
                } else if (has.matches()) {
                    comments.put(owner + "." + has.group(1), comment.toString());
                }
                comment.setLength(0);
            }
        }
        return comments;
    }

    private static void append(SettingTable<?> settings, StringBuilder text) {
        text.append("\n| Name | Default | Meaning |\n|---|---|---|\n");
        settings.all()
                .forEach(setting -> text.append(
                        "| `" + setting.term() + "` | " + setting.defaultText() + " | " + setting.meaning() + " |\n"));
    }
}
