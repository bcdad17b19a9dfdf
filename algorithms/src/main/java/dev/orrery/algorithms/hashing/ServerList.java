package dev.orrery.algorithms.hashing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The servers of a load balancer, in configuration order. The servers that are up are the members. Immutable. */
public final class ServerList {
    /** The maximum number of entries in a balancer's ring or table. */
    private static final int MAX_ENTRIES = 10_000_000;

    private final List<Server> servers;
    private final Members members;

    /** The member index of each server, negative if the server is down. */
    private final int[] memberAt;

    private ServerList(List<Server> servers, Members members) {
        this.servers = List.copyOf(servers);
        this.members = members;
        memberAt = servers.stream()
                .mapToInt(server -> server.up() ? members.indexOf(server.name()) : -1)
                .toArray();
    }

    /**
     * Creates a list of servers. As in nginx, a name may be repeated, and its member then has the sum of the weights.
     *
     * @throws IllegalArgumentException if no server is up
     */
    public static ServerList of(List<Server> servers) {
        Map<String, Member> members = new LinkedHashMap<>();
        servers.stream()
                .filter(Server::up)
                .forEach(server -> members.merge(
                        server.name(),
                        new Member(server.name(), server.weight()),
                        (first, next) -> new Member(first.name(), first.weight() + next.weight())));
        return new ServerList(servers, Members.of(0, members.values()));
    }

    /**
     * Creates a list of members in their given order.
     *
     * @throws IllegalArgumentException if a weight is not an integer
     */
    public static ServerList of(Members members) {
        return new ServerList(
                members.given().stream()
                        .map(member -> new Server(member.name(), weight(member), true))
                        .toList(),
                members);
    }

    private static int weight(Member member) {
        if (member.weight() != (int) member.weight()) {
            throw new IllegalArgumentException("this load balancer needs integer weights, but " + member.name()
                    + " has weight " + member.weight());
        }
        return (int) member.weight();
    }

    /** Returns the servers that are up. */
    public Members members() {
        return members;
    }

    /** Returns the lines of the configuration after an edit that leaves these members. Servers keep their IDs. */
    public List<Server> edited(Members next) {
        return with(next).servers;
    }

    /** Returns a list in which each name occurs once, with its highest weight. It is up if any of its lines is. */
    ServerList distinct() {
        Map<String, Server> merged = new LinkedHashMap<>();
        servers.forEach(server -> merged.merge(
                server.name(),
                server,
                (first, next) ->
                        new Server(first.name(), Math.max(first.weight(), next.weight()), first.up() || next.up())));
        return merged.size() == size() ? this : of(List.copyOf(merged.values()));
    }

    /**
     * Returns the list after an edit of the configuration. Servers keep their IDs, and servers that are down stay in place. So do
     * the lines of a repeated server, which share a change of its weight.
     */
    ServerList with(Members next) {
        Map<String, Server> known = new TreeMap<>();
        Set<String> repeated = new TreeSet<>();
        for (Server server : servers) {
            if (known.put(server.name(), server) != null && members.indexOf(server.name()) >= 0) {
                repeated.add(server.name());
            }
        }
        Iterator<Server> listed = of(next).servers.stream()
                .filter(server -> !repeated.contains(server.name()))
                .map(server -> {
                    Server old = known.getOrDefault(server.name(), server);
                    return new Server(server.name(), server.weight(), true, old.id(), old.named());
                })
                .iterator();
        List<Server> edited = new ArrayList<>();
        for (Server server : servers) {
            int index = next.indexOf(server.name());
            if (index >= 0 && repeated.contains(server.name())) {
                double factor = next.get(index).weight()
                        / members.get(members.indexOf(server.name())).weight();
                edited.add(new Server(server.name(), (int) Math.ceil(factor * server.weight()), server.up()));
            } else if (index >= 0 && listed.hasNext()) {
                edited.add(listed.next());
            } else if (!server.up()) {
                edited.add(server);
            }
        }
        listed.forEachRemaining(edited::add);
        return new ServerList(edited, next);
    }

    /** Returns the list with some servers marked as down. */
    ServerList failing(Collection<String> names) {
        Members left = members;
        for (String name : names) {
            left = left.leave(name);
        }
        List<Server> marked = new ArrayList<>();
        for (Server server : servers) {
            boolean up = server.up() && left.indexOf(server.name()) >= 0;
            marked.add(new Server(server.name(), server.weight(), up, server.id(), server.named()));
        }
        return new ServerList(marked, left);
    }

    int size() {
        return servers.size();
    }

    Server get(int position) {
        return servers.get(position);
    }

    /** Returns the member index of the server at a position, or a negative number if the server is down. */
    int member(int position) {
        return memberAt[position];
    }

    /** Returns the positions of the servers that are up. */
    int[] up() {
        return IntStream.range(0, size()).filter(i -> get(i).up()).toArray();
    }

    /** Returns a table in which each of these positions occurs as often as its server's weight. */
    int[] byWeight(int... positions) {
        checkEntries(IntStream.of(positions).mapToDouble(i -> get(i).weight()).sum());
        return IntStream.of(positions)
                .flatMap(i -> IntStream.range(0, get(i).weight()).map(copy -> i))
                .toArray();
    }

    /** Returns the size of a ring or table, after checking that it is within the limit. */
    static int checkEntries(double entries) {
        if (entries > MAX_ENTRIES) {
            throw new IllegalArgumentException("the ring or table would have " + (long) entries
                    + " entries, but the limit is " + MAX_ENTRIES + ": use lower weights or fewer servers");
        }
        return (int) entries;
    }
}
