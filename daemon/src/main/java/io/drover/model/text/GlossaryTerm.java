package io.drover.model.text;

/** A constant that people know by another name than the released one, which programs get. */
public interface GlossaryTerm {
    /** Returns the glossary's term, such as "migration only". */
    String term();

    /** Returns the term as one word, for a command line. */
    default String word() {
        return term().replace(' ', '-');
    }
}
