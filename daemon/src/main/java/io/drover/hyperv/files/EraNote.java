package io.drover.hyperv.files;

import io.drover.model.node.QuorumEra;
import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/** The latest era in which a host has had a VM, as {@code ROOT\drover\GUID.era} says. All definitions of the VM share it. */
public final class EraNote {
    private EraNote() {}

    /** A damaged note counts as none, so that it keeps no VM down. */
    public static Optional<QuorumEra> read(ShareFiles files, DefinitionPath definition) throws IOException {
        Optional<Note> note = Note.read(files, fileOf(definition));
        try {
            return note.filter(found ->
                            !found.all("records").isEmpty() && !found.all("era").isEmpty())
                    .map(found -> new QuorumEra(
                            Instant.parse(found.all("records").get(0)),
                            Long.parseLong(found.all("era").get(0))));
        } catch (DateTimeParseException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    public static void write(ShareFiles files, DefinitionPath definition, QuorumEra era) throws IOException {
        files.write(fileOf(definition), Note.line("records", era.records()) + Note.line("era", era.number()));
    }

    private static String fileOf(DefinitionPath definition) {
        return definition.copies() + ".era";
    }
}
