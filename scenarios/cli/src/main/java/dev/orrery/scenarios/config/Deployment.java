package dev.orrery.scenarios.config;

import dev.orrery.scenarios.invocation.UsageException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The settings that a file has for a product, including those in Kubernetes manifests, Compose files, Helm values and embedded files. */
final class Deployment {
    private static final Pattern YAML = Pattern.compile("---.*|%YAML.*|- .*|[\"']?[\\w.-]+[\"']?\\s*:(\\s.*)?");
    private static final Pattern BRACES = Pattern.compile(
            "(?m)^[ \\t]*+(\\[?[ \\t]*+\\{|(const |let |var )?[\\w.-]++( \"[\\w.-]*+\")?[ \\t]*+[=:]?[ \\t]*+\\{|\\w++[ \\t]*+=[ \\t]*+\\[|\"\\w++\"[ \\t]*+:)");
    private static final Pattern REPLICA_SET =
            Pattern.compile("(?m)^(?![ \\t]*(#|//)).*?rs\\.(initiate|reconfig)\\(\\s*(?=\\{)");
    private static final Pattern EMBEDDED = Pattern.compile(
            "(?i).*(config|configmap|configuration|conf|cfg|content|\\.(ya?ml|json|hcl|properties|sh|js|env))");

    private static final int MAX_CALLS = 20;
    private static final int MAX_FOLDED_LINES = 500;
    private static final int MAX_SETTINGS = 20_000;

    private final Product product;
    private final List<Setting> settings = new ArrayList<>();
    private final Report report;
    private final Map<String, Tree> configMaps = new HashMap<>();
    private final List<String> lines;
    private final Servers servers;
    private boolean isNamed;
    private int scopes;

    /** @throws UsageException if the file has a syntax error */
    Deployment(Source source, Product product, Report report) {
        this.report = report;
        this.product = product;
        servers = new Servers(product, source.file());
        lines = source.text().lines().toList();
        read(source, source.file());
        if (product.isServer("mongodb")) {
            settings.addAll(MongoScript.parse(source));
        }
        if (settings.size() > MAX_SETTINGS) {
            throw new UsageException(source.file() + " has more than " + MAX_SETTINGS
                    + " settings; specify a file with only the product's configuration");
        }
        if (servers.isSharded()) {
            report.voidResult(
                    Report.NODES,
                    source.file()
                            + ": shards are not simulated, so the servers are not counted; add --set system.nodes=N with the size of one shard");
        }
    }

    List<Setting> settings() {
        return settings;
    }

    /** Returns the numbers of pods or services, as settings. */
    List<Setting> counts() {
        return servers.counts();
    }

    /** Returns whether an image or a resource of the file has the product's name. */
    boolean isNamed() {
        return isNamed || !counts().isEmpty();
    }

    private void read(Source source, String name) {
        int scope = ++scopes;
        String text = source.text();
        String first = text.lines()
                .map(String::strip)
                .filter(line -> !line.matches("|(#|//).*"))
                .findFirst()
                .orElse("");
        boolean isYaml = name.matches("(?i).*\\.ya?ml(\\.\\w+)?")
                ? !first.matches("[\\w.-]+\\s*=.*")
                : YAML.matcher(first).matches()
                        && !name.matches(".*(Procfile|\\.(properties|cfg|json|hcl|js))")
                        && !first.endsWith(",");
        if (isYaml && !first.startsWith("{")) {
            List<Tree> documents = YamlSyntax.parse(source);
            documents.stream()
                    .filter(document -> document.get("kind").value().equals("ConfigMap"))
                    .forEach(map ->
                            configMaps.put(map.get("metadata").get("name").value(), map.get("data")));
            documents.forEach(document -> document(source, document));
        } else if (source.isTemplate()) {
            throw source.error(0, "");
        } else if (name.matches("(?i).*\\.(json|hcl)")
                || (BRACES.matcher(text).find()
                        && !name.endsWith(".sh")
                        && !text.startsWith("#!")
                        && !REPLICA_SET.matcher(text).find())) {
            document(source, BraceSyntax.parse(source));
        } else if (!replicaSet(source)) {
            settings.addAll(LineSyntax.parse(source, scope));
        }
    }

    /** Reads the arguments of {@code rs.initiate} in a script. Returns whether there is such a call. */
    private boolean replicaSet(Source source) {
        if (!product.isServer("mongodb") || !source.text().contains("rs.")) {
            return false;
        }
        // The call is often inside a quoted shell argument.
        Source script =
                new Source(source.file(), source.text().replace("\\\"", "\""), source.firstLine(), source.keepsLines());
        List<MatchResult> calls =
                REPLICA_SET.matcher(script.text()).results().limit(MAX_CALLS).toList();
        calls.forEach(call -> children(source, BraceSyntax.object(script, call.end()), "", ++scopes));
        if (!calls.isEmpty() && script.text().contains("rs.add")) {
            report.voidResult(
                    Report.NODES,
                    source.file() + ":" + source.firstLine()
                            + ": members that the script adds with rs.add are not counted; specify the output of rs.conf() instead, or add --set system.nodes=N");
        }
        return !calls.isEmpty();
    }

    private void document(Source source, Tree root) {
        checkIndentation(source, root);
        String kind = root.get("kind").value();
        List<Tree> pods = root.get("spec")
                .all()
                .filter(node -> !node.get("containers").children().isEmpty())
                .limit(1)
                .toList();
        if (kind.endsWith("List") || root.children().stream().anyMatch(Tree::isElement)) {
            (kind.isEmpty() ? root : root.get("items")).children().forEach(item -> document(source, item));
        } else if (kind.matches("ConfigMap|Secret")) {
            children(source, root.get(kind.equals("Secret") ? "stringData" : "data"), "", ++scopes);
        } else if (!pods.isEmpty()) {
            Tree pod = pods.get(0);
            pod.get("initContainers")
                    .children()
                    .forEach(each -> container(source, each.get("name").value(), each));
            for (Tree each : pod.get("containers").children()) {
                String name = each.get("name").value();
                List<Setting> own = container(source, name, each);
                if (!kind.matches("(Cron)?Job|DaemonSet")) {
                    // A single container may have a generic name and a custom image.
                    String workload = pod.get("containers").children().size() == 1
                            ? root.get("metadata").get("name").value()
                            : "";
                    servers.add(
                            product.isServer(workload) ? workload : name,
                            each,
                            root.get("spec").get("replicas"),
                            own);
                }
            }
        } else if (root.get("services").children().stream().anyMatch(Deployment::isService)) {
            for (Tree each : root.get("services").children()) {
                Tree scale =
                        each.get("scale").value().isEmpty() ? each.get("deploy").get("replicas") : each.get("scale");
                servers.add(each.name(), each, scale, container(source, each.name(), each));
            }
            children(source, root.get("configs"), "", ++scopes);
        } else if (kind.equals("KafkaNodePool")) {
            servers.addPool(root.get("spec"));
        } else if (!kind.isEmpty()
                && product.isServer(kind + " " + root.get("apiVersion").value())) {
            isNamed = true;
            children(source, root.get("spec"), "", ++scopes);
        } else {
            isNamed |= product.isServer(root.get("image").value() + " "
                    + root.get("image").get("repository").value());
            if (root.value().isEmpty()) {
                children(source, root, "", ++scopes);
            } else {
                settings.addAll(LineSyntax.parse(source, ++scopes));
            }
        }
    }

    /** Reports a file that has lost its indentation, which is often still valid YAML. */
    private void checkIndentation(Source source, Tree root) {
        if (root.children().stream().anyMatch(each -> each.name().matches("image|build|containers"))) {
            root.children().stream()
                    .filter(each -> each.name().matches("services|spec")
                            && each.value().isEmpty()
                            && each.children().isEmpty())
                    .findFirst()
                    .ifPresent(
                            empty -> report.voidResult(
                                    source.file(),
                                    source.file() + ":" + empty.line() + ": " + empty.name()
                                            + " is empty, so the servers are not counted and settings may be missed; indent the lines that belong to it"));
        }
    }

    private static boolean isService(Tree service) {
        return service.children().stream()
                .anyMatch(key -> key.name().matches("image|build|environment|command|extends"));
    }

    /** Reads a container or a Compose service, and returns its settings. */
    private List<Setting> container(Source source, String name, Tree container) {
        int start = settings.size();
        if (!product.isOther(name) && !product.isOther(Servers.image(container))) {
            children(source, container, "container.", ++scopes);
            for (Tree key : container.children()) {
                if (key.name().matches("env_file|envFrom|extends")) {
                    report.voidResult(
                            key.name(),
                            source.file() + ":" + key.line() + ": " + key.name()
                                    + " is not followed, but may have settings of " + product.name()
                                    + "; specify its file with --config, and remove this line from a copy");
                }
            }
        }
        return List.copyOf(settings.subList(start, settings.size()));
    }

    private void children(Source source, Tree parent, String prefix, int scope) {
        for (Tree child : parent.children()) {
            if (product.isOther(child.name()) && !child.children().isEmpty()) {
                settings.add(new Setting("", "", source.file(), child.line(), scope));
            } else {
                node(source, child, prefix, scope);
            }
        }
    }

    private void node(Source source, Tree node, String prefix, int scope) {
        String name = node.name();
        boolean isList = !node.children().isEmpty() && node.children().get(0).isElement();
        if (node.isElement() && !node.get("name").value().isEmpty() && prefix.matches("(?i).*(env|args)\\w*\\.")) {
            Tree reference = node.get("valueFrom").get("configMapKeyRef");
            Tree mapped = configMaps
                    .getOrDefault(reference.get("name").value(), reference)
                    .get(reference.get("key").value());
            Tree value = mapped.value().isEmpty() ? node.get("value") : mapped;
            String text =
                    value.value().isEmpty() && !node.get("valueFrom").children().isEmpty()
                            ? Source.TEMPLATE
                            : value.value();
            scalar(
                    source,
                    new Tree(node.get("name").value(), text, value.line(), value.isBlock(), List.of()),
                    prefix,
                    scope);
        } else if (node.isElement()
                && prefix.matches("(?i).*env\\w*\\.")
                && node.value().matches("(?s)\\w+=.*")) {
            String[] parts = node.value().split("=", 2);
            String text = parts[1].replaceFirst("(?s)^([\"'])(.*)\\1$", "$2");
            scalar(source, new Tree(parts[0], text, node.line(), node.isBlock(), List.of()), prefix, scope);
        } else if (node.isElement()
                && prefix.endsWith("customConfig.")
                && node.children().isEmpty()) {
            settings.addAll(LineSyntax.parse(source.embedded(node), scope));
        } else if (name.matches("command|entrypoint|args|\\w*(Flags|Args)")
                && node.children().stream()
                        .allMatch(each -> each.isElement() && each.children().isEmpty())) {
            if (node.all().noneMatch(each -> replicaSet(source.embedded(each)))) {
                int start = settings.size();
                settings.addAll(
                        isList
                                ? LineSyntax.arguments(source, node.children(), scope)
                                : LineSyntax.parse(source.embedded(node), scope));
                locate(start);
            }
        } else if (node.children().isEmpty()) {
            scalar(source, node, prefix, scope);
        } else {
            children(source, node, prefix + name + ".", scope);
        }
    }

    /** Corrects the lines of the settings from an index on. YAML folds a string of several lines, so its settings all have the string's first line. */
    private void locate(int start) {
        settings.subList(start, settings.size()).replaceAll(setting -> {
            if (product.key(setting).isEmpty() && product.notSimulated(setting).isEmpty()) {
                return setting;
            }
            Pattern name = Pattern.compile("(?:(?<![\\w.])|-D|\\\\n)" + Pattern.quote(setting.name()) + "(?![\\w.-])");
            int line = IntStream.rangeClosed(
                            Math.max(1, setting.line()), Math.min(lines.size(), setting.line() + MAX_FOLDED_LINES))
                    .filter(each -> name.matcher(lines.get(each - 1)).find())
                    .findFirst()
                    .orElse(setting.line());
            return new Setting(setting.name(), setting.value(), setting.file(), line, setting.scope());
        });
    }

    private void scalar(Source source, Tree node, String prefix, int scope) {
        String name = node.name();
        String value = node.value();
        if (value.isEmpty()) {
            return;
        }
        try {
            if (EMBEDDED.matcher(name).matches() && !product.isOther(name) && product.mayBeIn(value)) {
                int start = settings.size();
                read(source.embedded(node), name);
                if (!node.isBlock()) {
                    locate(start);
                }
            } else if (!replicaSet(source.embedded(node))) {
                String path = Setting.isVariable(name) ? name : prefix + name;
                settings.addAll(LineSyntax.expanded(new Setting(path, value, source.file(), node.line(), scope)));
            }
        } catch (UsageException invalid) {
            report.voidResult(source.file(), invalid.getMessage() + " (this embedded file is ignored)");
        }
    }
}
