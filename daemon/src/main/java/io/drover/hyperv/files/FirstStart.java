package io.drover.hyperv.files;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;

/** Whether a VM has started from a copied definition. Until it has, {@code GUID.unstarted} lies beside that copy. */
public enum FirstStart {
    /** The VM has not started yet. */
    AWAITED,
    /** Hyper-V left some of the VM's files in the previous folder, so the copy must not be started. */
    REFUSED,
    /** The VM has started. Originals, and copies that release 0.4.0 made, count as started too. */
    DONE;

    private static final String ENDING = "unstarted";

    public static FirstStart of(ShareFiles files, DefinitionPath definition) throws IOException {
        return Note.read(files, definition.beside(ENDING))
                .map(note -> note.all("refused").contains("true") ? REFUSED : AWAITED)
                .orElse(DONE);
    }

    public void write(ShareFiles files, DefinitionPath definition) throws IOException {
        if (this == DONE) {
            files.delete(definition.beside(ENDING));
        } else {
            files.write(definition.beside(ENDING), Note.line("refused", this == REFUSED));
        }
    }
}
