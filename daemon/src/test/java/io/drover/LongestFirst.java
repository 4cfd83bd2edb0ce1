package io.drover;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.Tag;

/**
 * Begins with the test classes that carry a number, and then with those that start processes. The quick ones use the
 * processors while these wait, and nothing waits alone at the end.
 */
public final class LongestFirst implements ClassOrderer {
    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors().sort(Comparator.comparing(LongestFirst::isQuick));
        new ClassOrderer.OrderAnnotation().orderClasses(context);
    }

    private static boolean isQuick(ClassDescriptor type) {
        return type.findRepeatableAnnotations(Tag.class).stream()
                .noneMatch(tag -> tag.value().equals("integration"));
    }
}
