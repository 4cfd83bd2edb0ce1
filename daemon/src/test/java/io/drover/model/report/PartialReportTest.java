package io.drover.model.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartialReportTest {
    private final SentReports sent = new SentReports();
    private ReceivedReports received = new ReceivedReports();

    @Test
    void reportsAreWholeUntilOneIsAcknowledgedAndThenCarryOnlyChangedGuests() {
        assertThat(sent.next(report(1, 1, 100, -1)).isWhole()).isTrue();
        assertThat(sent.next(report(1, 2, 100, -1)).isWhole()).isTrue();
        sent.acknowledged(1, 2);

        assertThat(sent.next(report(1, 3, 100, -1)).rest().guests()).isEmpty();
        assertThat(sent.next(report(1, 4, 100, 7)).changedGuests()).containsExactly(7);
        assertThat(sent.next(report(1, 5, 101, -1)).rest().guests()).hasSize(101);
    }

    @Test
    void aNewIncarnationIsNotBasedOnTheLastOnesReportOfTheSameNumber() {
        var unused = sent.next(report(1, 1, 3, -1));
        unused = sent.next(report(2, 1, 3, 0));
        sent.acknowledged(1, 1);

        assertThat(sent.next(report(2, 2, 3, 0)).isWhole()).isTrue();
    }

    @Test
    void aGuestThatTheBaseLacksIsRefused() {
        var _ = received.complete(PartialReport.whole(report(1, 1, 3, -1)));
        PartialReport wrong = new PartialReport(1, Set.of(PartialReport.Part.GUESTS), List.of(3), report(1, 2, 1, 0));

        assertThatIllegalArgumentException().isThrownBy(() -> received.complete(wrong));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void whatIsCompletedEqualsTheWholeReportWhateverIsLostRepeatedOrOvertaken(long seed) {
        Random random = new Random(seed);
        List<Runnable> underWay = new ArrayList<>();
        List<PartialReport> completed = new ArrayList<>();
        for (int sequence = 1; sequence <= 1_000; sequence++) {
            NodeReport whole = report(1 + sequence / 400, sequence, 5 + random.nextInt(20) / 19, random.nextInt(9));
            PartialReport partial = sent.next(whole);
            underWay.add(() -> {
                Optional<NodeReport> found = received.complete(partial);
                found.ifPresent(report -> assertThat(report).isEqualTo(whole));
                found.ifPresent(report -> completed.add(partial));
                underWay.add(
                        found.isEmpty()
                                ? sent::forget
                                : () -> sent.acknowledged(whole.incarnation(), whole.sequence()));
            });
            while (underWay.size() > 3) {
                Runnable message = underWay.remove(random.nextInt(underWay.size()));
                IntStream.range(0, random.nextInt(3))
                        .limit(underWay.size() > 6 ? 1 : 2)
                        .forEach(copy -> message.run());
            }
            received = random.nextInt(200) == 0 ? new ReceivedReports() : received;
        }

        assertThat(completed).filteredOn(partial -> !partial.isWhole()).hasSizeGreaterThan(100);
    }

    /** @param paused the position of the guest that does not run, if there is one */
    private static NodeReport report(long incarnation, long sequence, int guests, int paused) {
        return UsualReport.of(new NodeId("hv1"), incarnation)
                .sequence(sequence)
                .guests(IntStream.range(0, guests)
                        .mapToObj(i -> guest(new VmId("vm" + i), i == paused ? GuestState.PAUSED : GuestState.RUNNING))
                        .toList())
                .build();
    }

    private static GuestReport guest(VmId vm, GuestState state) {
        return new GuestReport(
                vm, state, 1, "", Optional.empty(), true, true, GuestWait.NONE, false, false, Vitals.BEATING, "", "");
    }
}
