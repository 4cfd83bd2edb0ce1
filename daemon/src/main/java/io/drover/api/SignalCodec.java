package io.drover.api;

import io.drover.model.settings.IgnoredSignals;
import io.drover.model.settings.Signal;
import io.drover.model.text.Words;
import io.drover.model.windows.DrainMove;
import io.drover.model.windows.GroupDisks;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import io.drover.model.windows.ReadingOrder;
import io.drover.model.windows.RoleFacts;
import io.drover.model.windows.SignalReading;
import io.drover.model.windows.SignalReport;
import io.drover.model.windows.WindowsState;
import io.drover.proto.v1.WindowsReadingOrder;
import io.drover.proto.v1.WindowsRoleFacts;
import io.drover.proto.v1.WindowsSignalPart;
import io.drover.proto.v1.WindowsSignalReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the signals of a Windows failover cluster to and from messages. */
final class SignalCodec {
    private SignalCodec() {}

    static WindowsSignalReport toProto(SignalReport report) {
        WindowsSignalReport.Builder message = WindowsSignalReport.newBuilder()
                .setSignal(Words.of(report.signal()))
                .setTrouble(report.reading().trouble())
                .setOccasion(report.occasion())
                .setCourse(report.course().text());
        for (ObservedPart part : report.reading().parts()) {
            if (part.state().isRemark()) {
                message.addRemarks(toProto(part));
            } else {
                message.addParts(toProto(part));
            }
        }
        report.reading().roles().forEach((group, facts) -> message.addRoles(toProto(group, facts)));
        report.inquiry().ifPresent(message::setInquiry);
        report.lasting().forEach(state -> message.addLasting(state.text()));
        return message.build();
    }

    private static WindowsSignalPart toProto(ObservedPart part) {
        return WindowsSignalPart.newBuilder()
                .setState(part.state().text())
                .setName(part.name())
                .addAllNodes(part.nodes())
                .setUsedBytes(part.usedBytes())
                .setTotalBytes(part.totalBytes())
                .build();
    }

    /** Returns empty for a signal that only a newer release knows. A state that only it knows makes the signal unknown. */
    static Optional<SignalReport> fromProto(WindowsSignalReport message) {
        List<ObservedPart> parts = message.getPartsList().stream()
                .flatMap(part -> fromProto(part).stream())
                .toList();
        String trouble =
                parts.size() < message.getPartsCount() && message.getTrouble().isEmpty()
                        ? "a newer agent reports a state that this one does not know"
                        : message.getTrouble();
        List<ObservedPart> all = Stream.concat(
                        parts.stream(), message.getRemarksList().stream().flatMap(part -> fromProto(part).stream()))
                .toList();
        return signal(message.getSignal())
                .map(signal -> new SignalReport(
                        new SignalReading(signal, all, trouble, roles(message)),
                        message.getOccasion(),
                        known(message.getLastingList(), text -> WindowsState.find(text, PartState.class)),
                        WindowsState.parse(message.getCourse(), SignalReport.Course.CHANGING),
                        Optional.of(message.getInquiry()).filter(_ -> message.hasInquiry())));
    }

    private static Optional<ObservedPart> fromProto(WindowsSignalPart part) {
        return WindowsState.find(part.getState(), PartState.class)
                .map(state -> new ObservedPart(
                        state, part.getName(), part.getNodesList(), part.getUsedBytes(), part.getTotalBytes()));
    }

    private static WindowsRoleFacts toProto(String group, RoleFacts facts) {
        WindowsRoleFacts.Builder message = WindowsRoleFacts.newBuilder()
                .setGroup(group)
                .setDrainMove(facts.move().text())
                .setTrouble(facts.trouble());
        facts.disks()
                .ifPresent(disks ->
                        message.getDisksBuilder().addAllPaths(disks.paths()).setUnmounted(disks.unmounted()));
        return message.build();
    }

    private static Map<String, RoleFacts> roles(WindowsSignalReport message) {
        Map<String, RoleFacts> roles = new HashMap<>();
        for (WindowsRoleFacts role : message.getRolesList()) {
            GroupDisks disks = new GroupDisks(
                    role.getDisks().getPathsList(), role.getDisks().getUnmounted());
            roles.put(
                    role.getGroup(),
                    new RoleFacts(
                            WindowsState.parse(role.getDrainMove(), DrainMove.UNKNOWN),
                            Optional.of(disks).filter(_ -> role.hasDisks()),
                            role.getTrouble()));
        }
        return roles;
    }

    static WindowsReadingOrder toProto(ReadingOrder order) {
        return WindowsReadingOrder.newBuilder()
                .addAllWithoutAgent(order.withoutAgent())
                .setOccasion(order.occasion())
                .setInquiry(order.inquiry())
                .addAllIgnored(order.ignored().signals().stream().map(Words::of).toList())
                .build();
    }

    static ReadingOrder fromProto(WindowsReadingOrder message) {
        return new ReadingOrder(
                message.getOccasion(),
                new IgnoredSignals(known(message.getIgnoredList(), SignalCodec::signal)),
                message.getInquiry(),
                message.getWithoutAgentList());
    }

    private static Optional<Signal> signal(String text) {
        return Stream.of(Signal.values())
                .filter(signal -> Words.of(signal).equals(text))
                .findFirst();
    }

    private static <S> Set<S> known(List<String> texts, Function<String, Optional<S>> find) {
        return texts.stream().flatMap(text -> find.apply(text).stream()).collect(Collectors.toSet());
    }
}
