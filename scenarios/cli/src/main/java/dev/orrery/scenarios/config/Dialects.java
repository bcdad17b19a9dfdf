package dev.orrery.scenarios.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The settings that are not a key with a value, such as member lists and Sentinel directives. This class rewrites them as keys. */
final class Dialects {
    /** The write rate per second at which Redis's {@code save} rules are evaluated. With the default rules, it gives the profile's interval. */
    private static final long WRITE_RATE = 10;

    /** The other paths that may precede a PostgreSQL parameter that can prevent a pass. */
    private static final Pattern POSTGRES_PATH = Pattern.compile(
            "(^|postgresql\\.parameters_primary\\.)(?=(fsync|wal_writer_delay|synchronous_standby_names)$)");

    private final Product product;
    private final List<Setting> settings;
    private final Report report;

    private Dialects(Product product, List<Setting> settings, Report report) {
        this.product = product;
        this.settings = new ArrayList<>(settings);
        this.report = report;
    }

    /** Returns the rewritten settings of a file. */
    static List<Setting> rewrite(Product product, List<Setting> settings, Report report) {
        Dialects file = new Dialects(product, settings, report);
        file.standaloneChart();
        switch (product.name().replaceFirst("-.*", "")) {
            case "etcd" -> file.initialCluster();
            case "zookeeper" -> file.ensemble();
            case "mongodb" -> {
                file.replicaSet();
                file.mongoChart();
            }
            case "postgres" -> {
                file.localPatroniFile();
                file.postgresParameters();
            }
            case "kafka" -> file.kafkaChart();
            case "redis" -> {
                file.sentinel();
                file.saveRules();
            }
            default -> {}
        }
        return file.settings;
    }

    private void standaloneChart() {
        for (Setting setting :
                remove(each -> product.sets(each, "architecture") && each.word().equals("standalone"))) {
            remove(each -> product.key(each).filter(Key::isCount).isPresent() || product.sets(each, "arbiter.enabled"));
            settings.add(setting.as(Product.MEMBERS, 1));
        }
    }

    private void initialCluster() {
        for (Setting list : remove(
                each -> product.sets(each, "initial-cluster") && each.value().contains("="))) {
            // A member with several peer URLs has several entries.
            List<String> entries = Arrays.asList(list.value().split(",", 0));
            long count = entries.stream()
                    .map(entry -> entry.strip().replaceFirst("=.*", ""))
                    .distinct()
                    .count();
            boolean isComplete = entries.stream().allMatch(entry -> entry.contains("="));
            settings.add(list.as(Product.MEMBERS, isComplete ? count : Source.TEMPLATE));
        }
    }

    private void ensemble() {
        for (Setting list : remove(each -> each.isVariable() && product.sets(each, "servers"))) {
            // A semicolon separates either two servers, or a server and its client port.
            voters(
                    list,
                    Arrays.stream(list.value().split("[\\s,;]+", 0))
                            .filter(each -> each.matches(".*:.*:.*|\\$.*"))
                            .toList());
        }
        for (List<Setting> lines : byScope(remove(each -> each.name().matches("server\\.[0-9]+")))) {
            Map<String, String> servers = new LinkedHashMap<>();
            lines.forEach(line -> servers.put(line.name(), line.value()));
            voters(lines.get(0), List.copyOf(servers.values()));
        }
    }

    private void voters(Setting place, List<String> servers) {
        long observers =
                servers.stream().filter(server -> server.contains(":observer")).count();
        boolean isComplete = servers.stream().allMatch(server -> server.contains(":"));
        settings.add(place.as(Product.MEMBERS, isComplete ? servers.size() - observers : Source.TEMPLATE));
        if (observers > 0) {
            settings.add(place.as("observers", observers));
        }
    }

    private void replicaSet() {
        for (List<Setting> hosts : byScope(remove(each -> product.sets(each, "members.host")))) {
            Setting first = hosts.get(0);
            long nonVoting = settings.stream()
                    .filter(each -> each.scope() == first.scope()
                            && product.sets(each, "members.votes")
                            && each.word().equals("0"))
                    .count();
            settings.add(first.as(
                    Product.MEMBERS,
                    hosts.stream().map(Setting::name).distinct().count() - nonVoting));
        }
    }

    /** Counts the members of a Helm chart, whose replica count omits the arbiter. */
    private void mongoChart() {
        List<Setting> arbiters = remove(each ->
                        product.sets(each, "arbiter.enabled") || product.sets(each, "replicaSet.replicas.arbiter"))
                .stream()
                .filter(each -> !each.word().matches("false|0"))
                .map(each -> each.word().equals("true") ? each.as(each.name(), 1) : each)
                .toList();
        List<Setting> secondaries = remove(each -> product.sets(each, "replicaSet.replicas.secondary"));
        if (settings.stream()
                .anyMatch(each ->
                        product.sets(each, "replicaSet.enabled") && each.word().equals("false"))) {
            secondaries.forEach(each -> settings.add(each.as(Product.MEMBERS, 1)));
            return;
        }
        secondaries.forEach(each -> settings.add(
                each.as("replicaCount", Servers.sum(each, each.as("primary", 1)).value())));
        for (Setting arbiter : arbiters) {
            settings.add(arbiter.as("members.arbiterOnly", true));
            remove(each -> product.sets(each, "replicaCount"))
                    .forEach(count -> settings.add(
                            count.as(count.name(), Servers.sum(count, arbiter).value())));
        }
    }

    /** Drops the cluster-wide settings at the top of a {@code patroni.yml}. They are valid there only in the output of {@code patronictl show-config}. */
    private void localPatroniFile() {
        List<Integer> local = settings.stream()
                .filter(each -> each.name().matches("scope|restapi\\..*|bootstrap\\..*"))
                .map(Setting::scope)
                .distinct()
                .toList();
        remove(
                        each -> local.contains(each.scope())
                                && each.name()
                                        .matches(
                                                "ttl|loop_wait|retry_timeout|maximum_lag_on_failover|synchronous_mode(_strict)?"))
                .forEach(each -> report.warn(each.place() + ": Patroni ignores " + each.name()
                        + " at the top level of its file; move it to bootstrap.dcs, or use patronictl edit-config"));
    }

    /** Gives the parameters in {@code postgresql.conf}, on a command line or for the primary's role their path in Patroni's file. */
    private void postgresParameters() {
        settings.replaceAll(each -> {
            String name = POSTGRES_PATH.matcher(each.name()).replaceFirst("postgresql.parameters.");
            return each.as(name, each.value());
        });
    }

    /** Adds the brokers of a Helm chart to its controllers, which are also brokers by default. */
    private void kafkaChart() {
        boolean isDedicated = settings.stream()
                .anyMatch(each ->
                        product.sets(each, "controllerOnly") && each.word().equals("true"));
        remove(each -> each.name().matches("(kafka\\.)?(controller|broker)\\.replicaCount")).stream()
                .filter(each -> !isDedicated || each.name().contains("broker"))
                .reduce(Servers::sum)
                .ifPresent(sum -> settings.add(sum.as(Product.MEMBERS, sum.value())));
    }

    private void sentinel() {
        List<Setting> directives = remove(each -> each.name().equalsIgnoreCase("sentinel"));
        List<String> primaries = directives.stream()
                .filter(each -> each.word().matches("(monitor|down-after-milliseconds) .*"))
                .map(each -> each.value().split(" ", -1)[1])
                .distinct()
                .toList();
        List<Setting> own = new ArrayList<>();
        for (Setting directive : directives) {
            String[] words = directive.value().split(" ", -1);
            String name = words[0].toLowerCase(Locale.ROOT);
            if (words.length > 1 && primaries.indexOf(words[1]) > 0) {
                if (name.matches("monitor|down-after-milliseconds")) {
                    report.voidResult(
                            "primaries",
                            directive.place() + ": " + name
                                    + " is for another primary than the first in the file, so it is ignored;"
                                    + " to simulate that primary, specify a file with only its lines");
                }
            } else if (name.equals("monitor")) {
                own.add(directive.as("quorum", words.length == 5 ? words[4] : "?"));
            } else {
                own.add(directive.as(name, words.length == 3 ? words[2] : "?"));
            }
        }
        settings.addAll(own);
        // Sentinel lists the other servers when it rewrites its file.
        byScope(remove(each -> each.name().equals("known-sentinel")))
                .forEach(all -> settings.add(all.get(0).as("sentinels", all.size() + 1)));
        byScope(remove(each -> each.name().matches("known-(replica|slave)")))
                .forEach(all -> settings.add(all.get(0).as(Product.MEMBERS, all.size() + 1)));
    }

    /** Replaces the {@code save} rules, which accumulate until an empty rule clears them, with the interval between snapshots. */
    private void saveRules() {
        for (List<Setting> rules : byScope(remove(each -> product.sets(each, "save")))) {
            long interval = 0;
            boolean isValid = true;
            for (Setting rule : rules) {
                String[] numbers = rule.value().strip().split("\\s+", -1);
                if (rule.value().matches("\"\"|''|")) {
                    interval = 0;
                } else if (numbers.length % 2 == 0
                        && Arrays.stream(numbers).allMatch(each -> each.matches("[0-9]{1,9}"))) {
                    for (int i = 0; i < numbers.length; i += 2) {
                        long seconds = Math.max(
                                1, Math.max(Long.parseLong(numbers[i]), Long.parseLong(numbers[i + 1]) / WRITE_RATE));
                        interval = interval == 0 ? seconds : Math.min(interval, seconds);
                    }
                } else {
                    isValid = false;
                    settings.add(rule.as("save", rule.value().contains("$") ? Source.TEMPLATE : "?"));
                }
            }
            if (isValid && interval > 0) {
                report.note(rules.get(0).place() + ": the save rules are read as one interval, for " + WRITE_RATE
                        + " writes per second");
            }
            if (isValid) {
                settings.add(rules.get(0).as("save", interval + "s"));
            }
        }
    }

    private List<Setting> remove(Predicate<Setting> test) {
        List<Setting> removed = settings.stream().filter(test).toList();
        settings.removeIf(test);
        return removed;
    }

    private static List<List<Setting>> byScope(List<Setting> settings) {
        return List.copyOf(settings.stream()
                .collect(Collectors.groupingBy(Setting::scope, LinkedHashMap::new, Collectors.toList()))
                .values());
    }
}
