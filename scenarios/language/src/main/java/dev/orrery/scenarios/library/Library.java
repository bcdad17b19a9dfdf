package dev.orrery.scenarios.library;

import dev.orrery.reports.text.TextFile;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Finds bundled scenarios by their names, such as {@code raft-steady} or {@code bugs/raft-vote-not-synced}, and
 * studies.
 */
public final class Library {
    private static final String INDEX = "index.txt";
    private static final String ENDING = ".yaml";

    /** The beginning of a topic's title in the index. */
    private static final String TITLE = "# ";

    /** The folder of the studies, which is not part of their names. */
    private static final String STUDIES = "studies/";

    /** The prefix of the scenarios that run installed servers. */
    private static final String REAL = "real/";

    private Library() {}

    /** The names of the index, which is read at their first use. */
    private static final class Index {
        static final List<String> ALL =
                topics().stream().flatMap(topic -> topic.names().stream()).toList();
        static final List<String> NAMES = ALL.stream()
                .filter(name -> !name.startsWith(STUDIES) && !name.startsWith(REAL))
                .toList();
    }

    /** Returns the names of the scenarios that need only Orrery, in a good order for reading them. */
    public static List<String> names() {
        return Index.NAMES;
    }

    /** Returns the names of the scenarios that also run in the browser, which has no load balancer. */
    public static List<String> namesForBrowser() {
        return names().stream().filter(name -> !name.startsWith("balancer/")).toList();
    }

    /** Returns the names of all scenarios, including those that run installed servers. */
    public static List<String> namesWithReal() {
        return Index.ALL.stream().filter(name -> !name.startsWith(STUDIES)).toList();
    }

    /** Returns the names of all studies, in a good order for reading them. */
    public static List<String> studies() {
        return Index.ALL.stream()
                .filter(name -> name.startsWith(STUDIES))
                .map(name -> name.substring(STUDIES.length()))
                .toList();
    }

    /**
     * Scenarios and studies on one subject.
     *
     * @param title the subject
     * @param names their names; those of studies begin with {@code studies/}
     */
    public record Topic(String title, List<String> names) {
        /** Keeps a copy of the list. */
        public Topic {
            names = List.copyOf(names);
        }
    }

    /** Returns all topics, in a good order for reading them. */
    public static List<Topic> topics() {
        List<Topic> topics = new ArrayList<>();
        List<String> names = new ArrayList<>();
        String title = "";
        for (String line : lines()) {
            if (line.startsWith(TITLE)) {
                topics.add(new Topic(title, names));
                names.clear();
                title = line.substring(TITLE.length());
            } else {
                names.add(line);
            }
        }
        topics.add(new Topic(title, names));
        return topics.stream().filter(topic -> !topic.names().isEmpty()).toList();
    }

    private static List<String> lines() {
        return TextFile.resource(Library.class, INDEX)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
    }

    /** Returns whether a bundled scenario or study has this name. */
    public static boolean has(String name) {
        return namesWithReal().contains(name) || isStudy(name);
    }

    private static boolean isStudy(String name) {
        return Index.ALL.contains(STUDIES + name);
    }

    /**
     * Opens a bundled scenario or study, to be read and closed.
     *
     * @throws IllegalArgumentException if none has this name
     */
    public static InputStream open(String name) {
        return Objects.requireNonNull(Library.class.getResourceAsStream(file(name)), name);
    }

    private static String file(String name) {
        if (!has(name)) {
            throw new IllegalArgumentException("no bundled scenario or study has the name '" + name + "'");
        }
        return (isStudy(name) ? STUDIES : "") + name + ENDING;
    }

    /** Returns the text of a bundled scenario or study. */
    public static String text(String name) {
        return TextFile.resource(Library.class, file(name));
    }
}
