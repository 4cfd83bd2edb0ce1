package io.drover.platform.messages;

import io.drover.model.Labelled;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.proto.v1.RemedyAction;
import io.drover.proto.v1.RemedyStep;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Writes and reads the steps of remedies. Pure. */
public final class RemedyMessages {
    private RemedyMessages() {}

    public static List<RemedyStep> toProto(Remedy remedy) {
        return remedy.steps().stream().map(RemedyMessages::toProto).toList();
    }

    public static List<RemedyStep> toProto(List<Remedy> remedies) {
        return remedies.stream().flatMap(remedy -> toProto(remedy).stream()).toList();
    }

    /**
     * Returns the steps if they are what the text says, and else the text alone. Release 0.7 writes only the text, and
     * leaves outdated steps beside it.
     */
    public static Remedy fromProto(List<RemedyStep> steps, String text) {
        Remedy typed = fromProto(steps);
        return RemedyText.of(typed).equals(text) ? typed : Remedy.of(text);
    }

    public static Remedy fromProto(List<RemedyStep> steps) {
        return new Remedy(steps.stream().map(RemedyMessages::fromProto).toList());
    }

    private static RemedyStep toProto(Remedy.Step step) {
        RemedyStep.Builder message =
                RemedyStep.newBuilder().setText(step.text()).setLater(step.isLater());
        step.action().map(RemedyMessages::toProto).ifPresent(message::setAction);
        return message.build();
    }

    private static RemedyAction toProto(Action action) {
        RemedyAction.Builder message = RemedyAction.newBuilder()
                .setKind(action.kind().label())
                .setSubject(action.subject())
                .putAllSettings(action.settings())
                .setCommand(RemedyText.command(action));
        action.options().forEach((option, value) -> message.putOptions(option.label(), value));
        return message.build();
    }

    /** An action that only a newer release knows stays, as its command. */
    private static Remedy.Step fromProto(RemedyStep message) {
        Optional<Action> action = fromProto(message.getAction());
        String text = action.isEmpty() && message.hasAction()
                ? RemedyText.step(message.getText(), message.getAction().getCommand())
                : message.getText();
        return new Remedy.Step(text, action, message.getLater());
    }

    private static Optional<Action> fromProto(RemedyAction message) {
        TreeMap<ActionOption, String> options = new TreeMap<>();
        message.getOptionsMap()
                .forEach((label, value) ->
                        Labelled.find(ActionOption.class, label).ifPresent(known -> options.put(known, value)));
        return Labelled.find(ActionKind.class, message.getKind())
                .map(kind -> new Action(kind, message.getSubject(), options, new TreeMap<>(message.getSettingsMap())));
    }
}
