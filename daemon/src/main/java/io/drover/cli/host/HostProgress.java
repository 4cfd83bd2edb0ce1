package io.drover.cli.host;

import io.drover.cli.command.InspectionRequest;
import io.drover.cli.command.RootCommand;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import java.util.ArrayList;
import java.util.List;

/** Shows on standard error which hosts are being read: on a terminal in one line that vanishes. Thread-safe. */
final class HostProgress implements InspectionRequest.Progress, AutoCloseable {
    private static final String CLEAR_LINE = "\r\u001b[K";

    private final RootCommand program;
    private final List<String> reading = new ArrayList<>();

    HostProgress(RootCommand program) {
        this.program = program;
    }

    @Override
    public synchronized void began(String host) {
        reading.add(host);
        if (!program.colours()) {
            program.note("reading " + host);
        }
        redraw();
    }

    @Override
    public synchronized void ended(String host) {
        reading.remove(host);
        redraw();
    }

    private void redraw() {
        if (program.colours()) {
            String line = reading.isEmpty() ? "" : "reading " + Summaries.names(reading, 1);
            program.surroundings().err().print(CLEAR_LINE + Printable.line(line));
            program.surroundings().err().flush();
        }
    }

    @Override
    public synchronized void close() {
        reading.clear();
        redraw();
    }
}
