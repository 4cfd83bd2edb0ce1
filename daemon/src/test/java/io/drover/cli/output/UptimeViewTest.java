package io.drover.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetAvailabilityResponse;
import io.drover.proto.v1.Uptime;
import io.drover.proto.v1.VmAvailability;
import java.time.Duration;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UptimeViewTest {
    private static UptimeView view(String vm) {
        Uptime.Builder month = Uptime.newBuilder()
                .setMonth("2030-01")
                .setShare(1)
                .setUp(Times.toProto(Duration.ofSeconds(75)))
                .setUnknown(Times.toProto(Duration.ofSeconds(25)));
        return new UptimeView(
                GetAvailabilityResponse.newBuilder()
                        .addVms(VmAvailability.newBuilder().setVm(vm).addMonths(month))
                        .build(),
                ZoneOffset.UTC);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"web|web", "a,b|\"a,b\"", "a;b|\"a;b\"", "a;=1+1|\"a;'=1+1\"", "a; @b|\"a;' @b\""})
    void aNameStaysTextWithEitherSeparator(String name, String cell) {
        assertThat(view(name).monthsAsCsv()).last().isEqualTo(cell + ",2030-01,100.000,75,0,0,25");
    }

    @Test
    void severalMonthsAndSeveralVmsHaveTotals() {
        GetAvailabilityResponse.Builder answer = view("web").answer().toBuilder();
        Uptime month = answer.getVms(0).getMonths(0);
        answer.addVmsBuilder()
                .setVm("db")
                .addMonths(month)
                .addMonths(month)
                .getAllBuilder()
                .setShare(0.5);
        answer.getAllBuilder().setShare(0.25);

        assertThat(new UptimeView(answer.build(), ZoneOffset.UTC).lines(false))
                .filteredOn(line -> line.contains("total"))
                .map(line -> line.replaceAll("[ -]+", " ").strip())
                .containsExactly("db total 50.000 %", "all 2 VMs total 25.000 %");
    }

    @Test
    void unknownTimeMakesTheShareARange() {
        assertThat(view("web").lines(false)).anyMatch(line -> line.contains("75.000 to 100.000 %"));
    }
}
