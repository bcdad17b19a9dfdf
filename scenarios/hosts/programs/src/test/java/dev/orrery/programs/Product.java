package dev.orrery.programs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test in {@code examples}, with the artifacts that its pom declares for it. It runs here without JUnit and Surefire, so that digests and CPU
 * times are available for each seed.
 *
 * @param name name of its class
 * @param artifacts their coordinates; the first is the product itself
 */
record Product(String name, Path source, List<String> artifacts) {
    private static final Path ROOT = Path.of("../../..");
    private static final Path SHOP = ROOT.resolve("examples/spring-boot");
    private static final Path POMS = Path.of("target/products");

    /** The outcome of a seed, and the number of classes that the JVM has loaded for it. */
    record Run(String seed, long processorMillis, long classes, String outcome) {}

    /** Returns the options of a process that starts with the agent, and does not verify classes. */
    static List<String> fast() throws IOException {
        return List.of(
                "-javaagent:" + Processes.agent(), "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");
    }

    /** Returns the options of a process that loads the agent later, verifies the rewritten classes, and has another number of processors. */
    static List<String> elsewhere() {
        return List.of("-XX:ActiveProcessorCount=" + (Runtime.getRuntime().availableProcessors() + 5));
    }

    /** Returns the options that restore the JVM's defaults, which {@link Processes} overrides. */
    static List<String> defaults() {
        return List.of("-XX:-UseSerialGC", "-XX:TieredStopAtLevel=4");
    }

    /** Returns the tests in {@code examples/products}. */
    static List<Product> all() throws IOException {
        return profiles(ROOT.resolve("examples/products"), "products");
    }

    /** Returns the tests in {@code examples/known-bugs}, each with the version that has the bug. */
    static List<Product> bugs() throws IOException {
        return profiles(ROOT.resolve("examples/known-bugs"), "bugs");
    }

    private static List<Product> profiles(Path project, String inPackage) throws IOException {
        return matches(
                        Files.readString(project.resolve("pom.xml")),
                        "(?s)<selected>(.+?)</selected>\\s*<product.version>(.+?)<(.+?)</profile>")
                .map(profile -> of(
                        project,
                        inPackage + "." + profile.group(1),
                        profile.group(3).replace("${product.version}", profile.group(2))))
                .toList();
    }

    /** Returns the test that starts the Spring Boot example. */
    static Product shopStart() throws IOException {
        return of(SHOP, "shop.ShopStartTest", Files.readString(SHOP.resolve("pom.xml")));
    }

    private static Product of(Path project, String name, String dependencies) {
        return new Product(
                name,
                project.resolve("src/test/java/" + name.replace('.', '/') + ".java"),
                matches(dependencies, "<dependency>\\s*<groupId>(.+)<.+\\s*<artifactId>(.+)<.+\\s*<version>(.+)<")
                        .map(found -> found.group(1) + ":" + found.group(2) + ":" + found.group(3))
                        .filter(artifact -> !artifact.startsWith("dev.orrery:"))
                        .toList());
    }

    private static Stream<MatchResult> matches(String text, String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).results();
    }

    /** Returns the first group of a pattern in the source. */
    private String find(String pattern) throws IOException {
        return matches(Files.readString(source), pattern)
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Returns the first part of the comment at its class, as a link to the source from a page. */
    String link(Path page) throws IOException {
        return "[" + find("^/\\*\\* (.+?): .+$") + "]("
                + page.resolveSibling("").relativize(source) + ")";
    }

    /** Returns the rest of this comment. */
    String description() throws IOException {
        return find("^/\\*\\* .+?: (.+)\\. \\*/$");
    }

    /** Returns this test with another version of the product, and of the other artifacts in its group. */
    Product with(String version) {
        String group = artifacts.get(0).split(":", -1)[0] + ":";
        return new Product(
                name,
                source,
                artifacts.stream()
                        .map(each -> each.startsWith(group) ? each.replaceFirst("[^:]+$", version) : each)
                        .toList());
    }

    String version() {
        return artifacts.get(0).split(":", -1)[2];
    }

    private String module() {
        return name + "-" + version();
    }

    private String pom() {
        return project(
                module(),
                "<dependencies>"
                        + elements(artifacts, artifact -> {
                            String[] words = artifact.split(":", -1);
                            return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>"
                                    .formatted(words[0], words[1], words[2]);
                        })
                        + "</dependencies>");
    }

    private static <T> String elements(List<T> all, Function<T, String> element) {
        return all.stream().map(element).collect(Collectors.joining());
    }

    private static String project(String name, String content) {
        return "<project><modelVersion>4.0.0</modelVersion><groupId>products</groupId><artifactId>" + name
                + "</artifactId><version>1</version>" + content + "</project>";
    }

    /** Lets Maven find the class paths of all products. */
    static void resolve(List<Product> products) throws Exception {
        for (Product product : products) {
            Path folder = Files.createDirectories(POMS.resolve(product.module()));
            Files.writeString(folder.resolve("pom.xml"), product.pom());
        }
        Files.writeString(
                POMS.resolve("pom.xml"),
                project(
                        "all",
                        "<packaging>pom</packaging><modules>"
                                + elements(products, product -> "<module>" + product.module() + "</module>")
                                + "</modules>"));
        Processes.run(
                List.of(
                        Path.of(System.getProperty("maven.home"), "bin", "mvn").toString(),
                        "-B",
                        "-q",
                        "-f",
                        POMS.toString(),
                        "-Dmaven.repo.local=" + System.getProperty("maven.repo.local"),
                        "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath",
                        "-Dmdep.outputFile=classpath.txt"),
                /* minutes= */ 5);
    }

    /** Compiles this program, and returns its class path. */
    String compile() throws Exception {
        Path folder = POMS.resolve(module());
        String path = Files.readString(folder.resolve("classpath.txt"));
        Path classes = Files.createDirectories(folder.resolve("classes"));
        Processes.run(
                List.of(
                        Processes.tool("javac"),
                        "-J-XX:+UseSerialGC",
                        "-J-XX:TieredStopAtLevel=1",
                        "-nowarn",
                        "-proc:full",
                        "-sourcepath",
                        source.resolve("../..").normalize() + File.pathSeparator + SHOP.resolve("src/main/java"),
                        "-d",
                        classes.toString(),
                        "-cp",
                        path
                                + File.pathSeparator
                                + System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
                        source.toString()),
                /* minutes= */ 2);
        return classes + File.pathSeparator + path;
    }

    /** Runs this program with some seeds, one after the other in one process with these options. */
    List<Run> run(String path, List<String> options, List<String> seeds) throws Exception {
        String[] arguments =
                Stream.concat(Stream.of(path, name), seeds.stream()).toArray(String[]::new);
        String printed = Processes.run(options, ProductRuns.class, path, /* minutes= */ 12, arguments);
        List<Run> runs = matches(printed, "^seed (\\d+), (\\d+) ms, (\\d+) classes: (.*)$")
                .map(line -> new Run(
                        line.group(1), Long.parseLong(line.group(2)), Long.parseLong(line.group(3)), line.group(4)))
                .toList();
        assertEquals(seeds, runs.stream().map(Run::seed).toList(), printed);
        return runs;
    }
}
