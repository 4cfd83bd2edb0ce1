package io.drover.sim.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The least that a Java program does, as a yardstick. */
public final class Hello {
    private Hello() {}

    /** Prints a word. */
    public static void main(String[] args) {
        System.out.println("hello");
    }

    /** Copies the class into a folder, so that it does not pay for opening a jar. */
    static ProcessBuilder in(Path folder) throws IOException {
        String name = Hello.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(folder.resolve(name).getParent());
        try (InputStream bytes = Hello.class.getResourceAsStream("/" + name)) {
            Files.copy(bytes, folder.resolve(name));
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(java, "-cp", folder.toString(), Hello.class.getName());
    }
}
