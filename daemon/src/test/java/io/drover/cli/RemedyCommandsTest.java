package io.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.platform.messages.RemedyMessages;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.RemedyAction;
import io.drover.proto.v1.RemedyStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deciding code names actions, and only {@link RemedyText} makes commands of them. */
class RemedyCommandsTest {
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    private static final Pattern COMMAND = Pattern.compile("\\bdrover |(?<![\\w-]|drover-update )--[a-z]");

    @Test
    void noStringOfTheModelOrTheEngineHasACommandOrAnOption() throws IOException {
        List<String> found = new ArrayList<>();
        for (String layer : List.of("model", "engine")) {
            try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/drover", layer))) {
                // That class reads the sentences that old releases have stored.
                for (Path file : files.filter(
                                path -> Files.isRegularFile(path) && !path.endsWith("LegacyMessages.java"))
                        .toList()) {
                    commandsIn(Files.readString(file)).forEach(text -> found.add(file.getFileName() + ": " + text));
                }
            }
        }
        assertThat(found).as("texts that should be an Action of a Remedy").isEmpty();
    }

    @Test
    void commandsAndOptionsAreFound() {
        assertThat(
                        commandsIn(
                                "f(\"see: drover vm show \" + vm, \"add --force\", \"web--prod\", \"Drover waits\"); // drover status"))
                .containsExactly("\"see: drover vm show \"", "\"add --force\"");
    }

    private static List<String> commandsIn(String source) {
        return STRING.matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(COMMAND.asPredicate())
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = "REPEAT", mode = EnumSource.Mode.EXCLUDE)
    void theCommandOfEachActionParses(ActionKind kind) {
        Action action = Action.of(kind, "a1");
        Action complete = switch (kind) {
            case SET_VM, SET_SETTINGS -> action.setting("name", "value");
            case KEEP_VM -> action.with(ActionOption.ON, "hv2");
            default -> action;
        };

        assertThat(RemedyText.command(complete)).startsWith("drover ");
        assertThat(DocumentedCommandsTest.complaint(RemedyText.command(complete).replace("ROLE", "viewer")))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void eachOptionParses(ActionOption option) {
        Action action = switch (option) {
            case TO, WITH_STORAGE -> Action.of(ActionKind.MIGRATE_VM, "a1").with(option);
            case TYPE -> Action.of(ActionKind.MIGRATE_VM, "a1").with(option, "restart");
            case ON -> Action.of(ActionKind.KEEP_VM, "a1").with(option);
            case NODE, HYPERVISOR_ID, ADOPT, CONFIRMED_OFF ->
                Action.of(ActionKind.ADD_VM, "a1").with(option);
            case MEMORY -> Action.of(ActionKind.ADD_VM, "a1").with(option, "4GiB");
            case STATE -> Action.of(ActionKind.ADD_VM, "a1").with(option, "running");
            case PROTECTION -> Action.of(ActionKind.ADD_VM, "a1").with(option, "monitor-only");
            case FAILBACK -> Action.failBack("hv1");
            case IMMOVABLE -> Action.of(ActionKind.DRAIN_NODE, "hv1").with(option, "shut-down");
            case LEAVE_OTHERS, PREFER_PLANNED_FAILOVER, FORCE ->
                Action.of(ActionKind.DRAIN_NODE, "hv1").with(option);
            case OFF -> Action.of(ActionKind.STOP_VM, "a1").with(option);
        };

        assertThat(DocumentedCommandsTest.complaint(RemedyText.command(action))).isEmpty();
    }

    @Test
    void aNameThatLooksLikeAnOptionStaysOneArgument() {
        Remedy remedy = Remedy.of("to resume it", ActionKind.START_VM, new VmId("SQL --old"));

        assertThat(RemedyText.of(remedy)).isEqualTo("to resume it: drover vm start \"SQL --old\"");
        assertThat(RemedyMessages.toProto(remedy).get(0).getAction().getSubject())
                .isEqualTo("SQL --old");
    }

    @Test
    void stepsThatAnOlderCoordinatorHasLeftBesideItsOwnTextAreIgnored() {
        Remedy typed = Remedy.of(ActionKind.START_VM, "db");
        List<RemedyStep> steps = RemedyMessages.toProto(typed);

        assertThat(RemedyMessages.fromProto(steps, "drover vm start db")).isEqualTo(typed);
        assertThat(RemedyMessages.fromProto(steps, "drover vm show db")).isEqualTo(Remedy.of("drover vm show db"));
    }

    @Test
    void anActionOfANewerReleaseStaysAsItsCommand() {
        RemedyStep step = RemedyStep.newBuilder()
                .setText("then")
                .setAction(RemedyAction.newBuilder().setKind("novel").setCommand("drover novel"))
                .build();

        assertThat(RemedyText.of(RemedyMessages.fromProto(List.of(step)))).isEqualTo("then: drover novel");
    }
}
