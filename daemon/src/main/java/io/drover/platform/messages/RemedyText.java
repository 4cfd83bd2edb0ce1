package io.drover.platform.messages;

import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.ShellWords;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Words remedies for the command line, mail and logs. What the operator has to choose is in capitals. Pure. */
public final class RemedyText {
    private RemedyText() {}

    public static String of(Remedy remedy) {
        return remedy.steps().stream().map(RemedyText::of).collect(Collectors.joining("; "));
    }

    public static List<String> of(List<Remedy> remedies) {
        return remedies.stream().map(RemedyText::of).toList();
    }

    private static String of(Remedy.Step step) {
        return step.action()
                .map(action -> action.kind() == ActionKind.REPEAT
                        // Options continue the clause.
                        ? (step.text() + " " + command(action)).strip()
                        : step(step.text(), command(action)))
                .orElse(step.text());
    }

    static String step(String text, String command) {
        return text.isEmpty() ? command : text + ": " + command;
    }

    /** Returns the command for an action; for a repeated request, only the options to add. */
    public static String command(Action action) {
        StringJoiner line = new StringJoiner(" ");
        if (action.kind() != ActionKind.REPEAT) {
            line.add("drover").add(words(action));
        }
        if (action.kind() != ActionKind.TEST_PLANNED_FAILOVER) {
            action.options().forEach((option, value) -> line.add(option(option, value)));
        }
        action.settings().forEach((name, value) -> line.add(name + "=" + (value.isEmpty() ? "VALUE" : value)));
        return line.toString();
    }

    private static String words(Action action) {
        return switch (action.kind()) {
            case SHOW_STATUS -> "status";
            case SHOW_QUORUM -> "quorum show";
            case SHOW_CAPACITY -> "capacity";
            case SHOW_SETTINGS -> "config get";
            case SHOW_UPDATE -> "rolling-update status";
            case SHOW_NODE -> "node show " + subject(action, "NODE");
            case SHOW_NODE_EVENTS -> "events --node " + subject(action, "NODE");
            case SHOW_VM -> "vm show " + subject(action, "VM");
            case SHOW_VM_EVENTS -> "events --vm " + subject(action, "VM");
            case SHOW_OPERATION -> "op show " + subject(action, "OPERATION");
            case WATCH_OPERATION -> "op watch " + subject(action, "OPERATION");
            case EXPLAIN_VM -> "vm explain " + subject(action, "VM");
            case LIST_NODES -> "node list";
            case LIST_VMS -> "vm list";
            case LIST_VM_SETTINGS -> "vm set --help";
            case LIST_OPERATIONS -> "op list";
            case LIST_RACKS -> "rack list";
            case SHOW_REVERSAL -> "replica reversal";
            case LIST_RULES -> "rules list";
            case DISCOVER_VMS -> "vm discover";
            case VALIDATE -> "validate";
            case PREVIEW_DRAIN -> "node drain " + subject(action, "NODE") + " --dry-run";
            case PREVIEW_UPDATE -> "rolling-update start --dry-run";
            case DRAIN_NODE -> "node drain " + subject(action, "NODE");
            case RESUME_NODE -> "node resume " + subject(action, "NODE");
            case FENCE_NODE -> "node fence " + subject(action, "NODE");
            case CONFIRM_DEAD -> "node confirm-dead " + subject(action, "NODE") + " --reason TEXT";
            case CLEAR_QUARANTINE -> "node clear-quarantine " + subject(action, "NODE");
            case CLEAR_FAULTS -> "node clear-faults " + subject(action, "NODE");
            case REMOVE_NODE -> "node remove " + subject(action, "NODE");
            case LEAVE_FOR_GOOD -> "node leave --for-good --config FILE";
            case EVICT_NODE -> "node evict " + subject(action, "NODE");
            case INVITE_NODE -> "node token " + subject(action, "NAME");
            case REJOIN -> "certs rejoin TOKEN --config FILE";
            case ADD_VOTER -> "quorum add-voter " + subject(action, "NODE");
            case REMOVE_VOTER -> "quorum remove-voter " + subject(action, "NODE");
            case FORCE_QUORUM -> "quorum force --reason TEXT";
            case ADD_VM -> "vm add " + subject(action, "VM");
            case MONITOR_ROLES -> "vm add --all --protection monitor-only";
            case REMOVE_VM -> "vm remove " + subject(action, "VM");
            case SET_VM -> "vm set " + subject(action, "VM");
            case START_VM -> "vm start " + subject(action, "VM");
            case STOP_VM -> "vm stop " + subject(action, "VM");
            case MIGRATE_VM -> "vm migrate " + subject(action, "VM");
            case CANCEL_MOVE -> "vm cancel " + subject(action, "VM");
            case KEEP_VM -> "vm keep " + subject(action, "VM");
            case FAIL_OVER_VM -> "replica failover " + subject(action, "VM");
            case FAIL_OVER_NODE -> "replica failover --node " + subject(action, "NODE");
            case TEST_REPLICA -> "replica test " + subject(action, "VM");
            case SMOKE_TEST -> "host smoke-test --output-folder FOLDER";
            case CANCEL_OPERATION -> "op cancel " + subject(action, "OPERATION");
            case SET_SETTINGS -> "config set";
            case REMOVE_RULE -> "rules remove " + subject(action, "RULE");
            case RESUME_FAILOVER -> "failover resume";
            case START_CLUSTER -> "cluster start";
            case STOP_CLUSTER -> "cluster stop";
            case RESTORE -> "restore FILE";

            case START_UPDATE -> "rolling-update start";
            case RUN_UPDATE -> "rolling-update run --command COMMAND";
            case PAUSE_UPDATE -> "rolling-update pause";
            case RESUME_UPDATE -> "rolling-update resume";
            case CANCEL_UPDATE -> "rolling-update cancel";
            case ISSUE_CREDENTIALS -> "certs issue NAME --role ROLE";
            case REVOKE_CREDENTIALS -> "certs revoke " + subject(action, "SERIAL");
            case TEST_PLANNED_FAILOVER ->
                "host test-failover " + subject(action, "NODE") + " "
                        + action.option(ActionOption.TO).orElse("NODE") + " --planned-failover";
            case DISMISS_UPDATE -> ("rolling-update dismiss " + action.subject()).strip();
            case REPEAT -> "";
        };
    }

    private static String subject(Action action, String placeholder) {
        return action.subject().isEmpty() ? placeholder : ShellWords.argument(action.subject(), placeholder);
    }

    private static String option(ActionOption option, String value) {
        String flag = "--" + option.label().replace('_', '-');
        return flag + (value.isEmpty() ? unsaid(option) : " " + value);
    }

    private static String unsaid(ActionOption option) {
        return switch (option) {
            case TO, ON, NODE -> " NODE";
            case HYPERVISOR_ID -> " GUID";
            case MEMORY -> " SIZE";
            case TYPE, FAILBACK, IMMOVABLE, STATE, PROTECTION -> " CHOICE";
            case CONFIRMED_OFF -> " --reason TEXT";
            case WITH_STORAGE -> " PATH";
            case LEAVE_OTHERS, PREFER_PLANNED_FAILOVER, FORCE, OFF, ADOPT -> "";
        };
    }
}
