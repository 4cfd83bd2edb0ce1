package io.drover.platform.messages;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.UpdateFacts;
import io.drover.model.update.AppliedUpdate;
import io.drover.model.update.GuestStop;
import io.drover.model.update.Installation;
import io.drover.model.update.PendingUpdates;
import io.drover.model.update.TestStart;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateList;
import io.drover.model.update.UpdateQuestion;
import io.drover.proto.v1.GuestStopRecord;
import io.drover.proto.v1.PendingUpdatesRecord;
import io.drover.proto.v1.TestStartOutcome;
import io.drover.proto.v1.TestStartRecord;
import io.drover.proto.v1.TurnReportRecord;
import io.drover.proto.v1.UpdateFactsReport;
import io.drover.proto.v1.UpdateListRecord;
import io.drover.proto.v1.UpdateNeed;
import io.drover.proto.v1.UpdateQuestionKind;
import io.drover.proto.v1.UpdateQuestionRecord;
import java.util.Optional;

/** Converts what is known about a host's updates and its turn. An unknown value counts as not checked. */
public final class TurnReportCodec {
    private static final EnumMapping<PendingUpdates.Need, UpdateNeed> NEEDS =
            new EnumMapping<>(PendingUpdates.Need.class, UpdateNeed.class);
    private static final EnumMapping<TestStart.Outcome, TestStartOutcome> OUTCOMES =
            new EnumMapping<>(TestStart.Outcome.class, TestStartOutcome.class);
    private static final EnumMapping<UpdateQuestion.Kind, UpdateQuestionKind> QUESTIONS =
            new EnumMapping<>(UpdateQuestion.Kind.class, UpdateQuestionKind.class);

    private TurnReportCodec() {}

    public static TurnReportRecord toProto(TurnReport report) {
        TurnReportRecord.Builder message = TurnReportRecord.newBuilder()
                .setNode(report.node().value())
                .setRun(report.run())
                .setBegunAt(Times.toProto(report.begunAt()))
                .setTouched(report.isTouched())
                .setTestedAs(report.testedAs())
                .setMigratedBack(report.hasTakenAMigration())
                .setDone(report.isDone())
                .setApplied(report.isApplied())
                .setBackIn(report.backIn())
                .setStarted(report.hasStartedAVm())
                .setStartIsEnough(report.isStartEnough())
                .setPassed(report.hasPassed())
                .setFailure(report.failure().orElse(""));
        report.backAt().map(Times::toProto).ifPresent(message::setBackAt);
        report.checkAfter().map(TurnReportCodec::toProto).ifPresent(message::setCheckAfter);
        report.stops().forEach(stop -> message.addStops(toProto(stop)));
        report.rebootPendingIn().ifPresent(message::setRebootPendingIn);
        report.endedAt().map(Times::toProto).ifPresent(message::setEndedAt);
        report.question().map(TurnReportCodec::toProto).ifPresent(message::setQuestion);
        report.check().map(TurnReportCodec::toProto).ifPresent(message::setCheck);
        report.installed().map(TurnReportCodec::toProto).ifPresent(message::setInstalled);
        report.before().map(TurnReportCodec::toProto).ifPresent(message::setTestBefore);
        report.after().map(TurnReportCodec::toProto).ifPresent(message::setTestAfter);
        return message.build();
    }

    /**
     * Reads a report.
     *
     * @throws IllegalArgumentException if the node's name is invalid
     */
    public static TurnReport fromProto(TurnReportRecord message) {
        return new TurnReport(
                new NodeId(message.getNode()),
                message.getRun(),
                Times.fromProto(message.getBegunAt()),
                given(message.hasEndedAt(), message.getEndedAt()).map(Times::fromProto),
                fromProto(message.getQuestion()),
                given(message.hasCheck(), message.getCheck()).map(TurnReportCodec::fromProto),
                message.getTouched(),
                given(message.hasInstalled(), message.getInstalled()).map(TurnReportCodec::fromProto),
                given(message.hasTestBefore(), message.getTestBefore()).map(TurnReportCodec::fromProto),
                given(message.hasTestAfter(), message.getTestAfter()).map(TurnReportCodec::fromProto),
                message.getTestedAs(),
                message.getMigratedBack(),
                message.getDone(),
                message.getApplied(),
                given(message.hasRebootPendingIn(), message.getRebootPendingIn()),
                given(message.hasBackAt(), message.getBackAt()).map(Times::fromProto),
                message.getBackIn(),
                given(message.hasCheckAfter(), message.getCheckAfter()).map(TurnReportCodec::fromProto),
                message.getStarted(),
                message.getStartIsEnough(),
                message.getPassed(),
                given(!message.getFailure().isEmpty(), message.getFailure()),
                message.getStopsList().stream().map(TurnReportCodec::fromProto).toList());
    }

    private static GuestStopRecord toProto(GuestStop stop) {
        GuestStopRecord.Builder message =
                GuestStopRecord.newBuilder().setVm(stop.vm().value()).setLength(Times.toProto(stop.length()));
        stop.since().map(Times::toProto).ifPresent(message::setSince);
        return message.build();
    }

    private static GuestStop fromProto(GuestStopRecord message) {
        return new GuestStop(
                new VmId(message.getVm()),
                Times.fromProto(message.getLength()),
                given(message.hasSince(), message.getSince()).map(Times::fromProto));
    }

    public static UpdateFactsReport toProto(UpdateFacts facts) {
        UpdateFactsReport.Builder message =
                UpdateFactsReport.newBuilder().setChecks(facts.hasCheck()).setLacksTestVm(facts.lacksTestVm());
        facts.pending().map(TurnReportCodec::toProto).ifPresent(message::setPending);
        facts.installed()
                .ifPresent(installed ->
                        message.setInstalledRun(installed.run()).setInstalled(toProto(installed.updates())));
        facts.applied()
                .ifPresent(applied -> message.setAppliedRun(applied.run()).setNeedsReboot(applied.needsReboot()));
        facts.answered().map(TurnReportCodec::toProto).ifPresent(message::setAnswered);
        facts.test().map(TurnReportCodec::toProto).ifPresent(message::setTest);
        return message.build();
    }

    public static UpdateFacts fromProto(UpdateFactsReport message) {
        return new UpdateFacts(
                message.getChecks(),
                message.getLacksTestVm(),
                given(message.hasPending(), message.getPending()).map(TurnReportCodec::fromProto),
                given(message.hasInstalled(), message.getInstalled())
                        .map(updates -> new Installation(message.getInstalledRun(), fromProto(updates))),
                given(
                        message.getAppliedRun() != 0,
                        new AppliedUpdate(message.getAppliedRun(), message.getNeedsReboot())),
                fromProto(message.getAnswered()),
                given(message.hasTest(), message.getTest()).map(TurnReportCodec::fromProto));
    }

    public static PendingUpdatesRecord toProto(PendingUpdates pending) {
        return PendingUpdatesRecord.newBuilder()
                .setCheckedAt(Times.toProto(pending.at()))
                .setNeed(NEEDS.toProto(pending.need()))
                .setUpdates(toProto(pending.updates()))
                .setNeedsReboot(pending.needsReboot())
                .setWhy(pending.why())
                .build();
    }

    public static PendingUpdates fromProto(PendingUpdatesRecord message) {
        return new PendingUpdates(
                Times.fromProto(message.getCheckedAt()),
                NEEDS.find(message.getNeed()).orElse(PendingUpdates.Need.NOT_CHECKED),
                fromProto(message.getUpdates()),
                message.getNeedsReboot(),
                message.getWhy());
    }

    private static UpdateListRecord toProto(UpdateList updates) {
        return UpdateListRecord.newBuilder()
                .addAllTitles(updates.titles())
                .setCount(updates.count())
                .build();
    }

    private static UpdateList fromProto(UpdateListRecord message) {
        return new UpdateList(message.getTitlesList(), message.getCount());
    }

    private static TestStartRecord toProto(TestStart test) {
        return TestStartRecord.newBuilder()
                .setOutcome(OUTCOMES.toProto(test.outcome()))
                .setWhy(test.why())
                .build();
    }

    private static TestStart fromProto(TestStartRecord message) {
        return new TestStart(
                OUTCOMES.find(message.getOutcome()).orElse(TestStart.Outcome.NOT_CHECKED), message.getWhy());
    }

    private static UpdateQuestionRecord toProto(UpdateQuestion question) {
        return UpdateQuestionRecord.newBuilder()
                .setKind(QUESTIONS.toProto(question.kind()))
                .setAskedAt(Times.toProto(question.askedAt()))
                .build();
    }

    private static Optional<UpdateQuestion> fromProto(UpdateQuestionRecord message) {
        return QUESTIONS
                .find(message.getKind())
                .map(kind -> new UpdateQuestion(kind, Times.fromProto(message.getAskedAt())));
    }

    private static <T> Optional<T> given(boolean isPresent, T value) {
        return isPresent ? Optional.of(value) : Optional.empty();
    }
}
