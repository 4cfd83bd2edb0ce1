package io.drover.model.text;

/** Quotes names for suggested commands. Pure. */
public final class ShellWords {
    private ShellWords() {}

    /** Returns a text as a PowerShell string in which nothing is expanded. */
    public static String powerShell(String text) {
        return "'" + text.replaceAll("['\u2018-\u201b]", "$0$0") + "'";
    }

    /** Returns a name as one argument for sh and PowerShell, or the placeholder if no quoting suits both. */
    public static String argument(String name, String placeholder) {
        if (name.matches("[A-Za-z0-9._-]+")) {
            return name;
        }
        // PowerShell ends a text at typographic quotes too.
        boolean isExpanded = name.chars().anyMatch(each -> "$`!\"\\\u201c\u201d\u201e".indexOf(each) >= 0);
        if (!isExpanded) {
            return '"' + name + '"';
        }
        // The shells disagree on how a quote is escaped.
        return name.matches(".*['\u2018-\u201b].*") ? placeholder : "'" + name + "'";
    }
}
