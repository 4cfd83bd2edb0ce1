package io.drover.api.history;

import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import java.nio.file.Path;
import java.util.List;

/** Lets tests of other packages read an event archive. */
public final class StoredEvents {
    private StoredEvents() {}

    public static List<Event> in(Path folder) {
        EventArchive archive = new EventArchive(folder);
        archive.load();
        NewestEvents found = new NewestEvents(Integer.MAX_VALUE);
        var _ = archive.search(ListEventsRequest.getDefaultInstance(), found);
        return found.toList();
    }
}
