package dev.orrery.scenarios.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parser for line-based formats: properties, Redis directives, environment files, systemd units and shell commands. */
final class LineSyntax {
    /** The value of a setting that is an explicit empty string, as in {@code save ""}. */
    static final String EMPTY = "\"\"";

    private static final Pattern WORD =
            Pattern.compile("(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|'[^']*+'|\\$\\{[^$}]*+}|\\$\\([^$)]*+\\)|[^\\s;])++|;");
    private static final Pattern QUOTED = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"|'([^']*+)'");
    private static final Pattern PAIR = Pattern.compile("([A-Za-z_][\\w.-]*+)\\s*+[=:]\\s*+(.*)", Pattern.DOTALL);
    private static final Pattern FLAG = Pattern.compile("(?:--|-D|-)([A-Za-z][\\w.-]*+)(?:=(.*))?", Pattern.DOTALL);
    private static final Pattern SEPARATOR = Pattern.compile(";|&&?|\\|\\|?|[0-9]?>.*");

    /** A shell with a quoted script, which may have several lines. */
    private static final Pattern SHELL = Pattern.compile("(?s)(\\s*+)[\\w/]*sh -[a-z]*c\\s*+(['\"])(.*)\\2\\s*");

    /** A word of a command, with its quotes. */
    record Word(String raw, int line) {
        String text() {
            return QUOTED.matcher(raw).replaceAll("$1$2");
        }
    }

    private final String file;
    private final int scope;
    private final List<Setting> settings = new ArrayList<>();

    private LineSyntax(String file, int scope) {
        this.file = file;
        this.scope = scope;
    }

    /** Returns the settings in a text. */
    static List<Setting> parse(Source source, int scope) {
        LineSyntax syntax = new LineSyntax(source.file(), scope);
        syntax.lines(source);
        return syntax.settings;
    }

    /** Returns the settings in a list of arguments, of which each may be a script. */
    static List<Setting> arguments(Source source, List<Tree> arguments, int scope) {
        LineSyntax syntax = new LineSyntax(source.file(), scope);
        List<Word> words = new ArrayList<>();
        for (Tree argument : arguments) {
            if ((!words.isEmpty() && words.get(words.size() - 1).raw().matches("-[a-z]{0,3}c[a-z]?"))
                    || argument.value().contains("\n")) {
                syntax.lines(source.embedded(argument));
            } else {
                words.addAll(words(argument.value(), argument.line()));
            }
        }
        syntax.command(words);
        return syntax.settings;
    }

    private void lines(Source source) {
        Matcher shell = SHELL.matcher(source.text());
        String text = shell.matches() ? shell.group(1) + shell.group(3).replace("\\\"", "\"") : source.text();
        List<String> lines = text.lines().toList();
        List<Word> words = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.matches("([#;!]|//).*|\\[[\\w -]+]")) {
                boolean continues = line.endsWith("\\");
                words.addAll(words(continues ? line.substring(0, line.length() - 1) : line, source.line(i)));
                if (!continues) {
                    statement(words);
                    words.clear();
                }
            }
        }
        statement(words);
    }

    private static List<Word> words(String text, int line) {
        return WORD.matcher(text)
                .results()
                .map(word -> new Word(word.group(), line))
                .takeWhile(word -> !word.raw().startsWith("#") && !word.raw().equals("//"))
                .toList();
    }

    private void statement(List<Word> words) {
        if (words.isEmpty()) {
            return;
        }
        String first = words.get(0).text();
        int line = words.get(0).line();
        String text = joined(words);
        Matcher pair = PAIR.matcher(text);
        if (isUnquotedVariable(words) && pair.matches()) {
            add(pair.group(1), pair.group(2), line);
        } else if (first.startsWith("Environment=")) {
            List<Word> variables = new ArrayList<>(words);
            variables.set(0, new Word(words.get(0).raw().replaceFirst("Environment=", ""), line));
            command(variables);
        } else if (first.matches("export|ENV|env")
                || words.stream().anyMatch(word -> word.raw().matches("echo|printf"))
                || (first.matches("[A-Z]\\w*=.+") && Setting.isVariable(first.substring(0, first.indexOf('='))))
                || words.stream()
                        .anyMatch(word -> FLAG.matcher(word.text()).matches()
                                && !word.raw().startsWith("\""))) {
            command(words);
        } else if (pair.matches()) {
            add(pair.group(1), pair.group(2).replaceFirst(" ;$", ""), line);
        } else if (words.size() > 1 && first.matches("[A-Za-z][\\w.-]*")) {
            // Redis ignores the case of a directive.
            add(
                    first.equals(first.toUpperCase(Locale.ROOT)) ? first.toLowerCase(Locale.ROOT) : first,
                    joined(words.subList(1, words.size())),
                    line);
        } else {
            add("", text, line);
        }
    }

    /** Returns whether a line is one variable whose value has spaces but no quotes, as an environment file allows. The value is flags or a list. */
    private static boolean isUnquotedVariable(List<Word> words) {
        String[] parts = words.get(0).raw().split("=", 2);
        List<String> rest = words.stream()
                .skip(1)
                .map(Word::raw)
                .filter(word -> !word.equals(";"))
                .toList();
        return parts.length == 2
                && Setting.isVariable(parts[0])
                && !rest.isEmpty()
                && (parts[1].matches("--?[A-Za-z].*")
                        || (parts[1].matches("[^\"'].*[=:].*")
                                && rest.stream().allMatch(word -> word.matches("[0-9]+|[a-z0-9].*[=:].*"))));
    }

    private void command(List<Word> words) {
        for (int i = 0; i < words.size(); i++) {
            Word word = words.get(i);
            Matcher flag = FLAG.matcher(word.text());
            Matcher pair = PAIR.matcher(word.text());
            String before = i == 0 ? "" : words.get(i - 1).raw();
            if ((before.matches("echo|printf|-[a-z]{0,3}c")
                            || (i > 1
                                    && before.equals("-e")
                                    && words.get(i - 2).raw().equals("echo")))
                    && !word.raw().startsWith("-")) {
                List<Word> operands = operands(words, i);
                i += Math.max(0, operands.size() - 1);
                String script = joined(operands).replace("\\n", "\n").replace("\\\"", "\"");
                lines(new Source(file, script, word.line(), false));
            } else if (flag.matches()) {
                String name = flag.group(1);
                List<Word> operands = operands(words, i + 1);
                if (flag.group(2) != null) {
                    add(name, flag.group(2), word.line());
                } else if (operands.isEmpty()) {
                    add(name, "true", word.line());
                } else if (name.matches("save|sentinel")) {
                    add(name, joined(operands), word.line());
                } else if (!name.matches("e|env|override|config|.{0,3}c")) {
                    add(name, operands.get(0).text(), word.line());
                    i++;
                }
            } else if (pair.matches() && word.text().contains("=")) {
                add(pair.group(1), pair.group(2), word.line());
            } else if (word.text().contains(" ")) {
                add("", word.text(), word.line());
            }
        }
    }

    /** Returns the words from an index up to the next flag, or to the end of the command. */
    private static List<Word> operands(List<Word> words, int start) {
        return words.subList(start, words.size()).stream()
                .takeWhile(word -> !FLAG.matcher(word.text()).matches()
                        && !SEPARATOR.matcher(word.raw()).matches())
                .limit(64)
                .toList();
    }

    private static String joined(List<Word> words) {
        return String.join(
                " ",
                words.stream()
                        .map(word -> word.text().isEmpty() ? EMPTY : word.text())
                        .toList());
    }

    private void add(String name, String value, int line) {
        settings.addAll(expanded(new Setting(name, value, file, line, scope)));
    }

    /** Returns a setting, or the flags in it if it is a variable such as {@code ETCD_OPTS}. */
    static List<Setting> expanded(Setting setting) {
        if (!setting.isVariable()
                || !(setting.value().matches("(?s)(\\$\\S+\\s+)?--?[A-Za-z].*")
                        || setting.name().endsWith("_CFG_EXTRA"))) {
            return List.of(setting);
        }
        LineSyntax syntax = new LineSyntax(setting.file(), setting.scope());
        syntax.command(words(setting.value(), setting.line()));
        return syntax.settings;
    }
}
