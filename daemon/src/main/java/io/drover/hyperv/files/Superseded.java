package io.drover.hyperv.files;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/**
 * That a definition has been replaced, as {@code GUID.superseded} beside it says. This is the evidence on which a host
 * removes its registration, so it stays when the files go.
 *
 * @param checkpointDisks the paths of the differencing disks that a removal of its registration could merge
 * @param areFilesGone whether the definition has been seen gone. One that is there after that is somebody's restore
 */
public record Superseded(DefinitionPath successor, Instant at, List<String> checkpointDisks, boolean areFilesGone) {
    static final String ENDING = "superseded";

    public Superseded {
        checkpointDisks = List.copyOf(checkpointDisks);
    }

    public static Optional<Superseded> of(ShareFiles files, DefinitionPath definition) throws IOException {
        Optional<Note> found = Note.read(files, definition.beside(ENDING));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Note note = found.get();
        try {
            return Optional.of(new Superseded(
                    note.definition("successor"),
                    Instant.parse(note.one("at")),
                    note.all("checkpoint disk"),
                    note.all("files").contains("gone")));
        } catch (DateTimeParseException e) {
            throw note.damaged("at");
        }
    }

    Superseded withFilesGone() {
        return new Superseded(successor, at, checkpointDisks, true);
    }

    void write(ShareFiles files, DefinitionPath definition) throws IOException {
        files.write(
                definition.beside(ENDING),
                Note.line("successor", successor.file())
                        + Note.line("at", at)
                        + Note.lines("checkpoint disk", checkpointDisks)
                        + Note.line("files", areFilesGone ? "gone" : "here"));
    }
}
