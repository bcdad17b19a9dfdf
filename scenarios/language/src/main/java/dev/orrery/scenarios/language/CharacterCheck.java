package dev.orrery.scenarios.language;

import java.util.Locale;

/** Finds characters and lines that are not allowed anywhere, before the structure is parsed. */
final class CharacterCheck {

    /** The characters after which, apart from spaces, a quote begins a quoted text. */
    private static final String BEFORE_A_VALUE = ":,[{-?\n\r";

    private CharacterCheck() {}

    /** Reports invalid characters. Returns whether the indentation is valid, so that the file can be parsed. */
    static boolean structureIsReadable(SourceText source, Problems problems) {
        boolean readable = true;
        boolean isFlow = isFlow(source);
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number);
            int nul = line.indexOf('\0');
            if (nul >= 0) {
                String message = "the file contains a NUL character, so it is not a text file";
                problems.add(ProblemCode.NOT_TEXT, number, line.codePointCount(0, nul) + 1, 1, message);
                return false;
            }
            readable &= hasNoControlCharacter(line, number, problems);
            if (readable && !isFlow) {
                readable = hasSpacesInIndentation(line, number, problems);
            }
        }
        directives(source, problems);
        return readable;
    }

    private static boolean hasNoControlCharacter(String line, int number, Problems problems) {
        int[] points = line.codePoints().toArray();
        for (int i = 0; i < points.length; i++) {
            if (!isAllowed(points[i])) {
                String message = String.format(Locale.ROOT, "the control character U+%04X is not allowed", points[i]);
                problems.add(ProblemCode.CONTROL_CHARACTER, number, i + 1, 1, message);
                return false;
            }
        }
        return true;
    }

    /** Returns whether YAML 1.2.2, section 5.1, allows the character; the byte order mark is not allowed. */
    private static boolean isAllowed(int point) {
        return point == '\t'
                || point == 0x85
                || (point >= 0x20 && point <= 0x7E)
                || (point >= 0xA0 && point <= 0xFFFD && point != 0xFEFF)
                || point >= 0x10000;
    }

    /** Returns whether the file is JSON, or YAML in flow style, where indentation has no meaning. */
    private static boolean isFlow(SourceText source) {
        return source.lines().stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.equals("---"))
                .findFirst()
                .filter(line -> line.startsWith("{") || line.startsWith("["))
                .isPresent();
    }

    /**
     * Replaces tabs between tokens with spaces: YAML allows them, but the parser does not. Tabs in quoted texts are
     * kept.
     */
    static String withoutSeparatingTabs(String text) {
        if (text.indexOf('\t') < 0) {
            return text;
        }
        StringBuilder spaced = new StringBuilder(text);
        char quote = 0;
        char before = ':';
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                if (c == '\\' && quote == '"') {
                    i++;
                } else if (c == quote) {
                    quote = 0;
                }
            } else if (c == '\t') {
                spaced.setCharAt(i, ' ');
            } else if ((c == '"' || c == '\'') && BEFORE_A_VALUE.indexOf(before) >= 0) {
                quote = c;
            }
            before = c == ' ' || c == '\t' ? before : c;
        }
        return spaced.toString();
    }

    /** Reports the first character of an indentation that looks like a space but is not one. */
    private static boolean hasSpacesInIndentation(String line, int number, Problems problems) {
        int[] points = line.codePoints().toArray();
        for (int i = 0; i < points.length && !line.isBlank(); i++) {
            if (points[i] == '\t') {
                problems.add(ProblemCode.TAB, number, i + 1, 1, "tabs are not allowed in indentation: use spaces");
                return false;
            }
            if (isNoBreakSpace(points[i])) {
                String message = String.format(
                        Locale.ROOT, "a no-break space (U+%04X) is not allowed in indentation: use spaces", points[i]);
                problems.add(ProblemCode.SYNTAX, number, i + 1, 1, message);
                return false;
            }
            if (points[i] != ' ') {
                return true;
            }
        }
        return true;
    }

    /** Returns whether a character looks like a space but is not one in YAML. */
    static boolean isNoBreakSpace(int point) {
        return point != ' ' && Character.getType(point) == Character.SPACE_SEPARATOR;
    }

    private static void directives(SourceText source, Problems problems) {
        for (int number = 1; number <= source.lines().size(); number++) {
            String line = source.line(number).stripTrailing();
            if (line.startsWith("%")) {
                String message = "YAML directives are not allowed: a scenario is always YAML 1.2";
                problems.add(ProblemCode.DIRECTIVE, number, 1, line.codePointCount(0, line.length()), message);
            } else if (!line.isEmpty() && !line.stripLeading().startsWith("#")) {
                return;
            }
        }
    }
}
