package dev.orrery.scenarios.config;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The MongoDB settings in mongosh statements and connection strings, which can be anywhere in a file of any format. */
final class MongoScript {
    private static final Pattern COMMENT = Pattern.compile("(?m)(^|[ \\t])(#|//).*");
    private static final Pattern CONCERN = Pattern.compile("defaultWriteConcern\\W{0,2}\\s*+:\\s*+\\{[^}]{0,300}+");
    private static final Pattern CONCERN_FIELD = Pattern.compile("\\b([wj])\\W{0,2}\\s*+:\\s*+[\\\\\"']*+([\\w$]++)");
    private static final Pattern TIMEOUT =
            Pattern.compile("\\.settings\\.(electionTimeoutMillis)\\s*+=(?!=)\\s*+([^;\\n\"']++)");
    private static final Pattern MEMBER =
            Pattern.compile("\\.members\\[\\w++]\\.(priority|votes|arbiterOnly)\\s*+=\\s*+([\\w.]++)");
    private static final Pattern ADDED = Pattern.compile("rs\\.add\\(\\s*+\\{[^}]{0,500}+");
    private static final Pattern FIELD = Pattern.compile("(priority|votes|arbiterOnly)\\W{0,2}\\s*+:\\s*+([\\w.]++)");
    private static final Pattern ARBITER = Pattern.compile("rs\\.addArb\\(");
    private static final Pattern URI = Pattern.compile("mongodb(?:\\+srv)?://\\S++");
    private static final Pattern OPTION = Pattern.compile("[?&](w|readPreference)=([\\w$]++)");
    private static final Pattern JOURNAL = Pattern.compile("[?&](j)ournal=([\\w$]++)");
    private static final Pattern NO_MAJORITY = Pattern.compile("[?&]w=\\d");

    private static final int MAX_MATCHES = 100;

    private final Source source;
    private final String text;
    private final List<Setting> settings = new ArrayList<>();

    /** The {@linkplain Setting#scope scope} of the next setting. Connection strings count down, so that they share none with a container. */
    private int scope;

    private MongoScript(Source source) {
        this.source = source;
        text = COMMENT.matcher(source.text()).replaceAll("");
    }

    /** Returns the settings in a file. */
    static List<Setting> parse(Source source) {
        MongoScript script = new MongoScript(source);
        int end = script.text.length();
        script.find(CONCERN, 0, end).forEach(concern -> script.add(CONCERN_FIELD, "", concern.start(), concern.end()));
        script.add(TIMEOUT, "", 0, end);
        script.add(MEMBER, "members.", 0, end);
        script.find(ADDED, 0, end).forEach(call -> script.add(FIELD, "members.", call.start(), call.end()));
        script.find(ARBITER, 0, end).forEach(call -> script.add("members.arbiterOnly", "true", call.start()));
        script.find(URI, 0, end).forEach(script::addOptions);
        return script.settings;
    }

    /** Adds a connection string's options. Its write concern replaces the server's whole default, and applies to no other client. */
    private void addOptions(MatchResult uri) {
        scope--;
        add(OPTION, "", uri.start(), uri.end());
        add(JOURNAL, "", uri.start(), uri.end());
        if (NO_MAJORITY.matcher(uri.group()).find()
                && !JOURNAL.matcher(uri.group()).find()) {
            add("j", "false", uri.start());
        }
    }

    private List<MatchResult> find(Pattern pattern, int start, int end) {
        return pattern.matcher(text)
                .region(start, end)
                .results()
                .limit(MAX_MATCHES)
                .toList();
    }

    /** Adds the matches of a pattern whose groups are a name and a value. */
    private void add(Pattern pattern, String prefix, int start, int end) {
        find(pattern, start, end).forEach(match -> add(prefix + match.group(1), match.group(2), match.start(1)));
    }

    private void add(String name, String value, int offset) {
        int index =
                (int) text.chars().limit(offset).filter(each -> each == '\n').count();
        settings.add(new Setting(name, value, source.file(), source.line(index), scope));
    }
}
