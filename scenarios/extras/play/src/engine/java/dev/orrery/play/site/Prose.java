package dev.orrery.play.site;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import tools.jackson.databind.JsonNode;

/**
 * The Markdown of one section of an article, as HTML. It has two kinds of links of its own:
 *
 * <ul>
 *   <li>{@code [words](claim:NAME)} states a claim of the section. {@code ${fact}} in its words is the value that the claim expects.
 *   <li>{@code [words](thing:NAME)} lights up together with a part of the figure.
 * </ul>
 */
final class Prose {
    private static final String CLAIM = "claim:";
    private static final String THING = "thing:";
    private static final Pattern FACT = Pattern.compile("\\$\\{(\\w+)}");

    private final String section;
    private final JsonNode claims;
    private final Language language;
    private final Set<String> unstated;

    Prose(String section, JsonNode claims, Language language) {
        this.section = section;
        this.claims = claims;
        this.language = language;
        unstated = new TreeSet<>(claims.propertyNames());
    }

    /**
     * Converts a text.
     *
     * @throws IllegalArgumentException if it refers to a claim or a value that the section lacks
     */
    String html(String markdown) {
        Node document = Parser.builder().build().parse(markdown);
        document.accept(new AbstractVisitor() {
            @Override
            public void visit(Link link) {
                if (link.getDestination().startsWith(CLAIM)) {
                    state(link.getDestination().substring(CLAIM.length()), link);
                }
            }
        });
        return HtmlRenderer.builder()
                .escapeHtml(true)
                // Chinese has no spaces between words.
                .softbreak(language == Language.CHINESE ? "" : "\n")
                .attributeProviderFactory(context -> (node, tag, attributes) -> {
                    if (node instanceof Link link) {
                        describe(link.getDestination(), attributes);
                    }
                })
                .build()
                .render(document);
    }

    /** Returns the names of the claims that no text has stated so far. */
    Set<String> unstated() {
        return unstated;
    }

    private void state(String name, Link link) {
        if (!claims.has(name)) {
            throw new IllegalArgumentException("section " + section + " has no claim " + name);
        }
        unstated.remove(name);
        link.accept(new AbstractVisitor() {
            @Override
            public void visit(Text text) {
                text.setLiteral(FACT.matcher(text.getLiteral())
                        .replaceAll(fact -> Matcher.quoteReplacement(value(name, fact.group(1)))));
            }
        });
    }

    private String value(String claim, String fact) {
        JsonNode value = claims.path(claim).path("then").path(fact);
        if (!value.isNumber()) {
            throw new IllegalArgumentException(
                    "claim " + claim + " of section " + section + " expects no number for " + fact);
        }
        return value.asString();
    }

    private void describe(String destination, Map<String, String> attributes) {
        if (destination.startsWith(CLAIM)) {
            attributes.put("href", "#" + section);
            attributes.put("data-claim", destination.substring(CLAIM.length()));
        } else if (destination.startsWith(THING)) {
            attributes.remove("href");
            attributes.put("data-thing", destination.substring(THING.length()));
        } else if (destination.matches("[a-z-]+")) {
            attributes.put("href", language.file(destination));
        }
    }
}
