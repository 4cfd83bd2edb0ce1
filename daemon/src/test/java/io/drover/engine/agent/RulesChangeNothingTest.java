package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Asks each rule twice, in the states that arbitrary events lead to. */
class RulesChangeNothingTest {
    private final Set<Wait.Reason> reasons = EnumSet.noneOf(Wait.Reason.class);

    @Test
    void aRuleGivesTheSameAnswerTwiceAndChangesNothing() throws ReflectiveOperationException {
        for (int seed = 0; seed < 30; seed++) {
            ArbitraryEvents events = new ArbitraryEvents(seed);
            for (int step = 0; step < 500; step++) {
                var _ = events.step();
                NodeCore core = events.core;
                List<Object> before = stateOf(core);

                assertThat(answers(core)).as("seed %d, step %d", seed, step).isEqualTo(answers(core));
                assertThat(stateOf(core).equals(before))
                        .as("unchanged in seed %d, step %d", seed, step)
                        .isTrue();
            }
        }
        assertThat(reasons).as("the events get the rules to wait").hasSizeGreaterThan(Wait.Reason.values().length / 2);
    }

    private List<Object> answers(NodeCore core) {
        List<Object> answers = new ArrayList<>();
        for (TrackedVm vm : core.core.vms.values()) {
            List<Answer> ofVm = new ArrayList<>(List.of(
                    core.selfFencing.decide(vm), core.reconciler.decide(vm).answer()));
            SeenVm seen = vm.record();
            if (seen != null) {
                core.reconciler.rules.forEach(rule -> ofVm.add(rule.decide(vm, seen)));
            }
            ofVm.forEach(answer -> answer.waits().forEach(wait -> reasons.add(wait.reason())));
            answers.add(ofVm);
        }
        return answers;
    }

    /** Lists every value that the core's mutable objects hold. */
    private static List<Object> stateOf(NodeCore core) throws ReflectiveOperationException {
        List<Object> values = new ArrayList<>();
        collect(core, Collections.newSetFromMap(new IdentityHashMap<>()), values);
        return values;
    }

    private static void collect(Object value, Set<Object> visited, List<Object> values)
            throws ReflectiveOperationException {
        if (value instanceof Map<?, ?> map) {
            collect(List.of(map.keySet(), map.values()), visited, values);
        } else if (value instanceof Collection<?> elements) {
            values.add(elements.size());
            for (Object element : elements) {
                collect(element, visited, values);
            }
        } else if (value == null || !isMutablePartOfAgent(value.getClass())) {
            values.add(value);
        } else if (visited.add(value)) {
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    collect(field.get(value), visited, values);
                }
            }
        }
    }

    private static boolean isMutablePartOfAgent(Class<?> type) {
        return type.getPackage() == NodeCore.class.getPackage() && !type.isRecord() && !type.isEnum();
    }
}
