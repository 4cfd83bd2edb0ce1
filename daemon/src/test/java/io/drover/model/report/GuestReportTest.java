package io.drover.model.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.VmId;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuestReportTest {
    @Test
    void equalsComparesEveryComponent() throws ReflectiveOperationException {
        List<Object> one = List.of(
                new VmId("a"),
                GuestState.RUNNING,
                1L,
                "a",
                Optional.empty(),
                true,
                true,
                GuestWait.NONE,
                true,
                true,
                Vitals.BEATING,
                "a",
                "one name");
        List<Object> other = List.of(
                new VmId("b"),
                GuestState.OFF,
                2L,
                "b",
                Optional.of("a move"),
                false,
                false,
                GuestWait.SHUTDOWN,
                false,
                false,
                Vitals.SILENT,
                "b",
                "another");

        assertThat(report(one)).isEqualTo(report(one)).hasSameHashCodeAs(report(one));
        for (int i = 0; i < one.size(); i++) {
            List<Object> changed = new ArrayList<>(one);
            changed.set(i, other.get(i));
            assertThat(report(changed)).isNotEqualTo(report(one));
        }
    }

    private static GuestReport report(List<Object> components) throws ReflectiveOperationException {
        Class<?>[] types = Stream.of(GuestReport.class.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new);
        return GuestReport.class.getConstructor(types).newInstance(components.toArray());
    }
}
