package io.drover.api.notify;

import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.platform.messages.FaultMessages;
import io.drover.proto.v1.GetStatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the text of each message that a target gets from a series of statuses. */
final class ToldMessages {
    final List<String> texts = new ArrayList<>();

    private final FaultTracker tracker = new FaultTracker(Duration.ofSeconds(10), fault -> true);
    private final Map<String, Fault> told = new HashMap<>();

    void see(GetStatusResponse status, Instant now) {
        see(FaultMessages.all(status), now);
    }

    void see(List<Fault> faults, Instant now) {
        FaultTracker.News news = tracker.poll(now, Duration.ZERO, faults, told);
        if (!news.begun().isEmpty() || !news.ended().isEmpty()) {
            texts.add(new Notification("c", new NodeId("hv1"), now, news.begun(), news.ended()).text());
        }
        tracker.told(news);
        news.begun().forEach(fault -> told.put(fault.key(), fault));
        news.over().forEach(fault -> told.remove(fault.key()));
    }
}
