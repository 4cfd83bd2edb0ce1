package io.drover;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps the agent's core readable from top to bottom. */
@Tag("structure")
class AgentStructureTest {
    @Test
    void theClassesOfTheAgentHaveNoCycles() {
        slices().assignedFrom(new AgentClasses()).should().beFreeOfCycles().check(ArchitectureTest.PRODUCTION);
    }

    /** Nested classes and a record's generated builder count as part of their class. */
    private static final class AgentClasses implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return type.getPackageName().startsWith("io.drover.engine.agent")
                    ? SliceIdentifier.of(type.getName().replaceFirst("(Builder)?(\\$.*)?$", ""))
                    : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the classes of the agent";
        }
    }
}
