package dev.orrery.reports.nodes;

import dev.orrery.algorithms.hashing.Member;
import dev.orrery.algorithms.hashing.Members;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads plain lists of nodes. A node is {@code name}, {@code name=weight} or {@code name=weight@zone}. In a file, the weight may
 * also follow a space, as in the server lists of libketama.
 */
public final class PlainList {
    private static final int MAX_PARTITIONS = 1_000_000;
    private static final String NUMBER = "\\d+(\\.\\d+)?";
    private static final String ADDRESS = "(\\S+:\\d+|\\d+(\\.\\d+){3})([=@]\\S+)?";
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}]");

    private PlainList() {}

    /**
     * Reads the value of an option, with commas between the nodes.
     *
     * @param partitions whether a single number is a count of partitions
     * @param twemproxy whether {@code host:port:weight} is expected
     * @throws IllegalArgumentException if a node is invalid
     */
    public static NodeGroup inline(String text, boolean partitions, boolean twemproxy) {
        NodeGroup group = new NodeGroup(null, "a list", "");
        List<String> items = text.isEmpty()
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(String::strip).toList();
        List<Line> lines = items.stream().map(item -> new Line(1, item)).toList();
        if (text.matches("\\d+") && partitions) {
            int count = lines.get(0).integer("the number of partitions", text, 1, MAX_PARTITIONS);
            items = IntStream.range(0, count).mapToObj(Integer::toString).toList();
        } else if (text.matches("\\d+")) {
            group.ambiguities.add(notACount(text));
        } else if (TwemproxyConfig.isServerList(lines)) {
            if (twemproxy) {
                NodeGroup pool = TwemproxyConfig.serverList(lines);
                if (pool.error != null) {
                    throw pool.error;
                }
                return pool;
            }
            group.ambiguities.add(
                    "the weights in host:port:weight are read as part of the names. Add --algorithm twemproxy,"
                            + " or write host:port=weight");
        } else if (items.size() == 1 && !text.contains("=") && text.matches(".*\\S[\\s;]+\\S.*")) {
            group.ambiguities.add("this is read as one node. Separate the nodes with commas, as in --nodes a,b,c");
        }
        group.listed = Members.of(0, items.stream().map(PlainList::member).toList());
        return group;
    }

    private static String notACount(String number) {
        return "this is one node named " + number + ", not a number of nodes. List the nodes by name, as in"
                + " --nodes a,b,c, or write " + number + "=1 for one node with that name and a weight of 1";
    }

    /** Reads the value of an option that looks like a file name but lacks the {@code @}. */
    public static NodeGroup fileName(String text) {
        NodeGroup group = inline(text, false, false);
        group.ambiguities.add("this is one node named " + text + ". To read the file, write @" + text
                + " after --nodes or --then; for this one node, write " + text + "=1");
        return group;
    }

    static NodeGroup read(List<Line> lines) {
        NodeGroup group = new NodeGroup(null, "a list", "");
        boolean commas = hasCommaList(lines);
        if (commas) {
            group.remarks.add("separated by commas");
        }
        List<Member> members = new ArrayList<>();
        for (Line line : lines) {
            if (line.hasTemplate() || line.startsWithTemplate()) {
                throw line.unfilled();
            }
            for (String item : commas ? items(line) : List.of(line.text().replaceFirst("^-\\s+", ""))) {
                Member member;
                try {
                    member = member(item.replaceFirst("\\s+", "="));
                } catch (IllegalArgumentException invalid) {
                    throw line.error(String.valueOf(invalid.getMessage()));
                }
                group.claim(line, member.name());
                if (group.ambiguities.isEmpty() && isSuspect(member.name(), members.isEmpty())) {
                    group.ambiguities.add("line " + line.number() + " is read as one node named '" + member.name()
                            + "', but it looks like a header, a table row or a list. Write one name or name=weight per line, or"
                            + " list the nodes as in --nodes a,b,c");
                }
                if (group.ambiguities.isEmpty()
                        && INVISIBLE.matcher(member.name()).find()) {
                    group.ambiguities.add("the name on line " + line.number()
                            + " contains an invisible character, which changes its hash. Delete that character, or list the"
                            + " nodes as in --nodes a,b,c");
                }
                members.add(member);
            }
        }
        if (lines.size() == 1 && lines.get(0).text().matches("\\d+")) {
            group.ambiguities.add(notACount(lines.get(0).text()));
        }
        if (members.isEmpty()) {
            throw new IllegalArgumentException("this file has no nodes: write one name or name=weight per line");
        }
        group.listed = Members.of(0, members);
        return group;
    }

    private static boolean isSuspect(String name, boolean first) {
        return name.matches("'.*|.*[,;\"|].*")
                || (first && NodeTable.NAME.matcher(name).matches());
    }

    /** Returns whether commas separate nodes, as opposed to the columns of a table. */
    private static boolean hasCommaList(List<Line> lines) {
        if (lines.stream().noneMatch(line -> line.text().contains(","))) {
            return false;
        }
        List<String> items =
                lines.stream().flatMap(line -> items(line).stream()).toList();
        long numbers = items.stream().filter(item -> item.matches(NUMBER)).count();
        boolean wrapped = lines.subList(0, lines.size() - 1).stream()
                .allMatch(line -> line.text().endsWith(","));
        return (numbers == 0 || numbers == items.size())
                && (wrapped || items.stream().allMatch(item -> item.matches(ADDRESS)));
    }

    static List<String> items(Line line) {
        return Arrays.stream(line.text().split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** Reads one node. A name may contain = and @ too; only the last ones are separators. */
    private static Member member(String text) {
        int at = text.lastIndexOf('@');
        String zone = at < 0 ? "" : text.substring(at + 1);
        String rest = at < 0 ? text : text.substring(0, at);
        int equals = rest.lastIndexOf('=');
        String name = equals < 0 ? rest : rest.substring(0, equals);
        if (name.isEmpty() || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a node: write name, name=weight or name=weight@zone");
        }
        return new Member(name, equals < 0 ? 1 : weight(name, rest.substring(equals + 1)), zone);
    }

    private static double weight(String name, String text) {
        try {
            return new BigDecimal(text).doubleValue();
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException(
                    "the weight of " + name + " must be a number, not '" + text + "'", noNumber);
        }
    }
}
