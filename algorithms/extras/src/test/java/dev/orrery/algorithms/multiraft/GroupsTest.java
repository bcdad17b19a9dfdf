package dev.orrery.algorithms.multiraft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.sim.node.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupsTest {
    @ParameterizedTest
    @CsvSource({"6, 3 3", "5, 5", "7, 4 3", "8, 4 4", "2, 2"})
    void serversThatAreLeftOverJoinTheFirstGroups(int servers, String sizes) {
        List<String> found = new Groups(nodes(servers), 3)
                .all().stream().map(group -> Integer.toString(group.size())).toList();
        assertEquals(List.of(sizes.split(" ", -1)), found);
    }

    @ParameterizedTest
    @CsvSource({"6, 2, n1 n4, false", "5, 2, n1 n3, true", "3, 4, n1 n2 n3 n1, true"})
    void groupsAreSpreadOverTheServers(int servers, int count, String firsts, boolean overlap) {
        Groups groups = new Groups(nodes(servers), 3, count);
        List<String> found =
                groups.all().stream().map(group -> group.get(0).name()).toList();

        assertEquals(List.of(firsts.split(" ", -1)), found);
        assertEquals(overlap, groups.overlap());
    }

    private static List<NodeId> nodes(int servers) {
        return IntStream.range(0, servers)
                .mapToObj(index -> new NodeId(index, "n" + (index + 1)))
                .toList();
    }
}
