package io.drover.sim.mistakes;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Plants mistakes in a source file. A method gets one more copy of its body for each mistake, behind {@link
 * MistakeSwitch}. So all mistakes share one set of classes, which Java has to load and optimize only once.
 */
final class PlantedSource {
    private PlantedSource() {}

    /** The characters of a method's body, with its braces. */
    private record Body(int start, int end) {}

    /** Returns the file's source with these mistakes, which are given by their numbers. */
    static JavaFileObject of(Path file, Map<Integer, Mistake> mistakes) throws IOException {
        String source = Files.readString(file);
        List<Body> bodies = bodies(SimpleJavaFileObject.forSource(file.toUri(), source));
        for (Mistake mistake : mistakes.values()) {
            if (bodies.stream().noneMatch(body -> isIn(body, mistake, source))) {
                throw new AssertionError("'" + mistake + "' replaces text outside the methods of " + file);
            }
        }
        StringBuilder planted = new StringBuilder(source);
        for (Body body : bodies.reversed()) {
            String sound = source.substring(body.start(), body.end());
            StringBuilder flawed = new StringBuilder();
            mistakes.forEach((number, mistake) -> {
                if (isIn(body, mistake, source)) {
                    flawed.append("if (%s.isOn(%s)) %s else "
                            .formatted(
                                    MistakeSwitch.class.getName(),
                                    number,
                                    sound.replace(mistake.replace(), mistake.with())));
                }
            });
            if (!flawed.isEmpty()) {
                planted.replace(body.start(), body.end(), "{" + flawed + sound + "}");
            }
        }
        return SimpleJavaFileObject.forSource(file.toUri(), planted.toString());
    }

    private static boolean isIn(Body body, Mistake mistake, String source) {
        int at = mistake.placeIn(source);
        return body.start() <= at && at + mistake.replace().length() <= body.end();
    }

    /** Returns the bodies in the order of the file, without those that lie within another. */
    private static List<Body> bodies(JavaFileObject file) throws IOException {
        JavacTask task =
                (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, List.of(file));
        CompilationUnitTree unit = task.parse().iterator().next();
        SourcePositions positions = Trees.instance(task).getSourcePositions();
        List<Body> bodies = new ArrayList<>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
                if (method.getBody() != null) {
                    bodies.add(new Body((int) positions.getStartPosition(unit, method.getBody()), (int)
                            positions.getEndPosition(unit, method.getBody())));
                }
                return null;
            }
        }.scan(unit, null);
        return bodies;
    }
}
