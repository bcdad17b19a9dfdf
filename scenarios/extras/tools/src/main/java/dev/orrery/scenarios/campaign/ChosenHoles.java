package dev.orrery.scenarios.campaign;

import dev.orrery.reports.text.TextFile;
import dev.orrery.scenarios.coverage.Holes.Hole;
import java.util.ArrayList;
import java.util.List;

/** The reasons for which campaigns do not try everything. The file {@code chosen-holes.txt} has a line for each reason. */
public final class ChosenHoles {
    private static final String ALL = "*";

    private static final List<Line> LINES = read();

    private ChosenHoles() {}

    /**
     * A reason not to try something.
     *
     * @param families the names of families, or {@code *}
     * @param what the sort of the hole, such as {@code disk}
     * @param names the names, or {@code *}
     * @param reason the reason, as a sentence
     */
    record Line(List<String> families, String what, List<String> names, String reason) {
        boolean covers(MutantFamily of, String sort, String name) {
            return (families.contains(ALL) || families.contains(of.toString()))
                    && what.equals(sort)
                    && (names.contains(ALL) || names.contains(name));
        }
    }

    /** Returns the holes that no line gives a reason for. */
    public static List<Hole> withoutReason(MutantFamily family, List<Hole> holes) {
        List<Hole> left = new ArrayList<>();
        for (Hole hole : holes) {
            List<String> names = hole.names().stream()
                    .filter(name -> !isChosen(family, hole.what(), name))
                    .toList();
            if (!names.isEmpty()) {
                boolean isForFirst = names.get(0).equals(hole.names().get(0));
                left.add(new Hole(hole.what(), names, isForFirst ? hole.remedy() : ""));
            }
        }
        return left;
    }

    /** Returns whether the system of a scenario keeps its promises only under that scenario's own faults. */
    static boolean isNeverVaried(String scenario) {
        return LINES.stream()
                .anyMatch(
                        line -> line.what().equals("variations") && line.names().contains(scenario));
    }

    static boolean isChosen(MutantFamily family, String what, String name) {
        return LINES.stream().anyMatch(line -> line.covers(family, what, name));
    }

    private static List<String> listed(String cell) {
        return List.of(cell.split(", *", -1));
    }

    private static List<Line> read() {
        return TextFile.resource(ChosenHoles.class, "chosen-holes.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(" *\\| *", -1))
                .map(cells -> new Line(listed(cells[0]), cells[1], listed(cells[2]), cells[3]))
                .toList();
    }
}
