package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.NodeId;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.VmRecord;
import org.junit.jupiter.api.Test;

/** A host's report can be newer than a VM's record. */
class ReportsTest {

    @Test
    void aSavedVmThatSomebodyHasStartedIsNotKeptSaved() {
        ClusterModel cluster = ClusterModel.of(3).running("a", "hv1", 4).ticks(2);
        VmRecord saved = cluster.vm("a").withOutsideAct(OutsideAct.Kind.SAVED, new NodeId("hv1"), cluster.now());

        assertThat(saved.isKeptSaved()).isTrue();
        assertThat(Reports.isKeptSaved(cluster.view(), saved)).isFalse();
    }
}
