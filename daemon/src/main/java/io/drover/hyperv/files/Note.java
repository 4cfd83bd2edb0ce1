package io.drover.hyperv.files;

import io.drover.model.vm.DefinitionPath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A small file beside a definition, with a line "key: value" for each fact. Readers ignore keys that they do not know. */
record Note(String file, List<String> lines) {
    private static final String SEPARATOR = ": ";

    static Optional<Note> read(ShareFiles files, String file) throws IOException {
        try {
            String text = new String(files.read(file), StandardCharsets.UTF_8);
            return Optional.of(new Note(file, text.lines().toList()));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    static String line(String key, Object value) {
        return key + SEPARATOR + value + "\r\n";
    }

    static String lines(String key, List<String> values) {
        return values.stream().map(value -> line(key, value)).collect(Collectors.joining());
    }

    List<String> all(String key) {
        return lines.stream()
                .filter(line -> line.startsWith(key + SEPARATOR))
                .map(line -> line.substring(key.length() + SEPARATOR.length()))
                .toList();
    }

    String one(String key) throws IOException {
        return all(key).stream().findFirst().orElseThrow(() -> damaged(key));
    }

    DefinitionPath definition(String key) throws IOException {
        return DefinitionPath.of(one(key)).orElseThrow(() -> damaged(key));
    }

    IOException damaged(String key) {
        return new FileSystemException(file, null, "it has no valid line '" + key + "'");
    }
}
