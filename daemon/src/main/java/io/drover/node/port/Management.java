package io.drover.node.port;

import io.drover.model.Survey;
import io.drover.model.VmSpec;
import io.drover.model.WindowsCluster;
import io.drover.model.WindowsOrder;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A node's interface to {@code hypervisor.HostManagement}. Stages fail as those of {@link Guests} do. */
public interface Management {
    CompletionStage<Survey> survey();

    /** Completes with the number of files that were closed. */
    CompletionStage<Integer> closeHandles(VmSpec vm);

    CompletionStage<Optional<WindowsCluster>> windowsCluster();

    CompletionStage<Void> obey(WindowsOrder order);
}
