package io.drover.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.proto.v1.Rack;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class InheritanceTest {
    private static final List<Rack> RACKS = List.of(
            Rack.newBuilder().setName("left").addNodes("hv1").build(),
            Rack.newBuilder().setName("right").addNodes("hv2").build());
    private static final List<VmStatus> VMS = List.of(VmStatus.newBuilder()
            .setName("sql")
            .setSpec(VmSpec.newBuilder()
                    .addAllPossibleOwners(List.of("hv1", "hv2"))
                    .addPreferredOwners("hv2"))
            .build());

    @Test
    void whatNamesTheOldNodeIsToldWithItsRemedy() {
        assertThat(Inheritance.leftOut("hv1", "hv4", RACKS, VMS))
                .containsExactly(
                        "rack left still refers to hv1; replace it with hv4 by running: drover rack set",
                        "VM sql still refers to hv1; once hv4 has joined: drover vm set sql possibleOwners=hv4,hv2");
    }

    @Test
    void aSuccessorOfTheSameNameInheritsAll() {
        assertThat(Inheritance.leftOut("hv1", "hv1", RACKS, VMS)).isEmpty();
    }
}
