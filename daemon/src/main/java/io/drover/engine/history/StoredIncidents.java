package io.drover.engine.history;

import io.drover.model.event.Event;
import io.drover.model.event.Topic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gives the failures that releases up to 0.8.0 have logged their incidents, as those releases told them: failures within
 * five minutes of each other were one. The identity is that of the first, so it is the same at each reading. Pure.
 */
final class StoredIncidents {
    private static final Duration GAP = Duration.ofMinutes(5);

    /** How long before a host's failure its warnings counted as signs of it. */
    private static final Duration FORERUN = Duration.ofMinutes(30);

    private StoredIncidents() {}

    /** Takes events oldest first, and returns them so. */
    static List<Event> identified(List<Event> events) {
        List<Event> all = new ArrayList<>(events);
        Map<String, List<Integer>> symptoms = new HashMap<>();
        Optional<Event> last = Optional.empty();
        for (int i = 0; i < all.size(); i++) {
            Event event = all.get(i);
            if (event.incident().isPresent()) {
                continue;
            }
            boolean isFencing = event.reason().topic() == Topic.FENCING && IncidentSigns.isBad(event);
            if (IncidentSigns.isFailure(event) || isFencing) {
                String id = last.filter(earlier -> isClose(earlier, event))
                        .flatMap(Event::incident)
                        .orElse(event.id());
                last = Optional.of(event.in(id));
                all.set(i, last.get());
                Optional.ofNullable(symptoms.remove(event.reason().subject())).orElse(List.of()).stream()
                        .filter(symptom -> !all.get(symptom).at().plus(FORERUN).isBefore(event.at()))
                        .forEach(symptom -> all.set(symptom, all.get(symptom).in(id)));
            } else if (IncidentSigns.isSymptom(event)) {
                symptoms.computeIfAbsent(event.reason().subject(), _ -> new ArrayList<>())
                        .add(i);
            }
        }
        return all;
    }

    private static boolean isClose(Event earlier, Event later) {
        return !later.at().isAfter(earlier.at().plus(GAP));
    }
}
