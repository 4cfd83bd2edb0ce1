package io.drover.hyperv.files;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Where a copied definition came from, as {@code GUID.origin} beside it says. It is written last, so a copy that has one is
 * complete.
 *
 * @param host the computer that made the copy
 * @param checkpointDisks the paths of the differencing disks that the VM had then
 * @param checkpoints the identifiers of its checkpoints then
 */
public record Origin(DefinitionPath predecessor, String host, List<String> checkpointDisks, List<String> checkpoints) {
    static final String ENDING = "origin";

    public Origin {
        checkpointDisks = List.copyOf(checkpointDisks);
        checkpoints = List.copyOf(checkpoints);
    }

    /** Returns empty for a definition that is no copy. */
    public static Optional<Origin> of(ShareFiles files, DefinitionPath definition) throws IOException {
        Optional<Note> found = Note.read(files, definition.beside(ENDING));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        Note note = found.get();
        return Optional.of(new Origin(
                note.definition("predecessor"), note.one("host"), note.all("checkpoint disk"), note.all("checkpoint")));
    }

    void write(ShareFiles files, DefinitionPath definition) throws IOException {
        files.write(
                definition.beside(ENDING),
                Note.line("predecessor", predecessor.file())
                        + Note.line("host", host)
                        + Note.lines("checkpoint disk", checkpointDisks)
                        + Note.lines("checkpoint", checkpoints));
    }
}
