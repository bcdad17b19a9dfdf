package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import dev.orrery.reports.input.Cells;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The nodes of a file with a list or a table, which are checked as they are added. */
final class ListedNodes {
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]");
    private static final double ROUNDING = 1e-9;

    /**
     * A node as the user wrote it.
     *
     * @param weight null if it is omitted
     */
    record Entry(String name, @Nullable String weight, String zone) {
        /** Returns the node, or throws {@link IllegalArgumentException} if it is invalid. */
        Member member() {
            if (name.isEmpty() || name.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "'" + name + "' is not a node: write name, name=weight or name=weight@zone");
            }
            try {
                return new Member(name, weight == null ? 1 : new BigDecimal(weight).doubleValue(), zone);
            } catch (NumberFormatException noNumber) {
                throw new IllegalArgumentException(
                        "the weight of " + name + " must be a number, not '" + weight + "'", noNumber);
            }
        }
    }

    private final NodeGroup group = new NodeGroup(null, "a list", "");
    private final List<Member> members = new ArrayList<>();

    /** Adds a node, unless the entry is the total of the earlier nodes. */
    void add(Line line, Entry entry) {
        Member member;
        try {
            member = entry.member();
        } catch (IllegalArgumentException invalid) {
            throw line.error(String.valueOf(invalid.getMessage()));
        }
        if (isTotal(entry.name())) {
            double sum = members.stream().mapToDouble(Member::weight).sum();
            if (entry.weight() != null && Math.abs(member.weight() - sum) > ROUNDING * sum) {
                throw line.error("'" + entry.name() + "' is not the sum of the weights above it: remove this line");
            }
            group.remarks.add("skipped the total on line " + line.number());
            return;
        }
        group.claim(line, member.name());
        if (group.ambiguities.isEmpty()) {
            checkName(line, member.name());
        }
        members.add(member);
    }

    static boolean isTotal(String name) {
        return Cells.TOTAL.matcher(name).matches();
    }

    private void checkName(Line line, String name) {
        if (name.matches("'.*|.*[,;\"|].*")
                || (members.isEmpty() && NodeTable.NAME.matcher(name).matches())) {
            group.ambiguities.add("line " + line.number() + " is read as one node named '" + name
                    + "', but it looks like a header, a table row or a list. Write one name or name=weight per line, or"
                    + " list the nodes as in --nodes a,b,c");
        } else if (INVISIBLE.matcher(name).find()) {
            group.ambiguities.add("the name on line " + line.number()
                    + " contains an invisible character, which changes its hash. Delete that character, or list the"
                    + " nodes as in --nodes a,b,c");
        }
    }

    /** Returns the nodes, after the last entry. */
    NodeGroup group() {
        if (members.isEmpty()) {
            throw new IllegalArgumentException("this file has no nodes: write one name or name=weight per line");
        }
        group.listed = Members.of(0, members);
        return group;
    }
}
