package io.drover.sim.mistakes;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** A second copy of Drover's classes, which has the mistakes. No other test in the same process sees them. */
final class PlantedBuild extends ClassLoader {
    /** The classes through which the test and the copy talk. Libraries are shared too. */
    private static final Set<String> SHARED = Set.of(MistakeSwitch.class.getName(), Histories.class.getName());

    private final Path compiled;

    private PlantedBuild(Path compiled) {
        super(PlantedBuild.class.getClassLoader());
        this.compiled = compiled;
    }

    /**
     * Compiles the mistakes. {@link MistakeSwitch} knows each by its index in the list.
     *
     * @param folder an empty one, for what is compiled
     */
    static PlantedBuild of(List<Mistake> mistakes, Path folder) throws IOException {
        Map<Path, Map<Integer, Mistake>> byFile = new TreeMap<>();
        for (int number = 0; number < mistakes.size(); number++) {
            Mistake mistake = mistakes.get(number);
            byFile.computeIfAbsent(mistake.sourceFile(), _ -> new TreeMap<>()).put(number, mistake);
        }
        List<JavaFileObject> sources = new ArrayList<>();
        for (var file : byFile.entrySet()) {
            sources.add(PlantedSource.of(file.getKey(), file.getValue()));
        }
        String classPath = System.getProperty("java.class.path");
        List<String> options = List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", folder.toString());
        StringWriter said = new StringWriter();
        if (!ToolProvider.getSystemJavaCompiler()
                .getTask(said, null, null, options, null, sources)
                .call()) {
            throw new AssertionError("a mistake does not compile: " + said);
        }
        return new PlantedBuild(folder);
    }

    /** Returns the simulator of this copy. */
    Histories histories() throws ReflectiveOperationException {
        return (Histories)
                loadClass(SimulatedHistories.class.getName()).getConstructor().newInstance();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.drover.") || SHARED.contains(name)) {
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
        Path own = compiled.resolve(file);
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
