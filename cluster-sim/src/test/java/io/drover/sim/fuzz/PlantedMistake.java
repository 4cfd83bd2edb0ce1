package io.drover.sim.fuzz;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import javax.tools.ToolProvider;

/**
 * A mistake in the production code, made by replacing one piece of text in a source file.
 *
 * @param what what is wrong, in words
 * @param type the class, by its name below {@code io.drover}
 * @param text what its source file has exactly once
 */
record PlantedMistake(String what, String type, String text, String replacement) {
    private static final String OURS = "io.drover.";

    /**
     * Runs a job with all of Drover's classes loaded anew, and this mistake among them.
     *
     * @param folder an empty one, for what is compiled
     * @param job a public class. It takes and returns text, because only the JDK's types are the same on both sides
     */
    @SuppressWarnings("unchecked")
    Optional<String> run(Path folder, Class<? extends Function<String, Optional<String>>> job, String input)
            throws IOException, ReflectiveOperationException {
        compile(folder);
        Object loaded =
                new Loader(folder).loadClass(job.getName()).getConstructor().newInstance();
        return ((Function<String, Optional<String>>) loaded).apply(input);
    }

    @Override
    public String toString() {
        return what;
    }

    /** Returns the class's source with the mistake in it. Fails if the mistake no longer fits. */
    String source() throws IOException {
        Path original = file();
        String source = Files.readString(original);
        int at = source.indexOf(text);
        if (at < 0 || at != source.lastIndexOf(text)) {
            throw new AssertionError(original + " has changed: the text '" + text + "' is "
                    + (at < 0 ? "not there" : "there more than once") + " (expected: once). Plant '" + what
                    + "' anew");
        }
        return source.replace(text, replacement);
    }

    private Path file() {
        return Path.of("..", "daemon/src/main/java").resolve((OURS + type).replace('.', '/') + ".java");
    }

    private void compile(Path folder) throws IOException {
        Path changed = Files.writeString(folder.resolve(file().getFileName()), source());
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        String classPath = System.getProperty("java.class.path");
        String[] arguments = {
            "-proc:none", "-nowarn", "-encoding", "UTF-8", "-cp", classPath, "-d", folder.toString(), changed.toString()
        };
        if (ToolProvider.getSystemJavaCompiler().run(null, said, said, arguments) != 0) {
            throw new AssertionError("'" + what + "' does not compile: " + said.toString(StandardCharsets.UTF_8));
        }
    }

    /** Loads Drover's classes anew, and prefers those in a folder. Libraries are shared. */
    private static final class Loader extends ClassLoader {
        private final Path changed;

        Loader(Path changed) {
            super(PlantedMistake.class.getClassLoader());
            this.changed = changed;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(OURS)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            String file = name.replace('.', '/') + ".class";
            Path own = changed.resolve(file);
            try (InputStream in = Files.exists(own) ? Files.newInputStream(own) : getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
