package io.drover.sim.lab;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Searches files of any kind for text. */
final class FileTexts {
    private FileTexts() {}

    /** Returns the bytes of all files in a folder as one text. */
    static String in(Path folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return text.toString();
    }

    static String inZip(Path zip) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(zip)) {
            return in(content.getPath("/"));
        }
    }

    /** Returns the files at or below these paths that have a line of this text. Files may come and go meanwhile. */
    static List<Path> filesWith(String text, Path... roots) throws IOException {
        ProcessBuilder grep = new ProcessBuilder("grep", "-rlsF", "--devices=skip", "-e", text);
        Stream.of(roots).map(Path::toString).forEach(grep.command()::add);
        try (BufferedReader found = JavaProcess.start(grep).inputReader()) {
            return found.lines().map(Path::of).toList();
        }
    }
}
