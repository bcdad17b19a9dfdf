package dev.orrery.scenarios.language.keys;

import dev.orrery.scenarios.language.ProblemCode;
import dev.orrery.scenarios.language.form.Form;
import dev.orrery.scenarios.language.form.Key;
import dev.orrery.scenarios.language.form.Scope;
import dev.orrery.scenarios.language.form.Shape;
import dev.orrery.scenarios.language.form.TextForm;
import dev.orrery.scenarios.language.form.Values;
import dev.orrery.sim.network.Delivery;
import java.util.List;

/**
 * Keys of a message with a fixed latency or loss: {@code {from: n2, to: n1, kind: RequestVote, number: 3, after: 8ms}}. A
 * message is identified by its ordinal among those of its kind on its link, so it stays the same if other messages change.
 */
final class DeliveryKeys {

    private static final Form<String> KIND_NAME = new TextForm<>(
            "a message type, such as RequestVote",
            ProblemCode.NOT_A_NAME,
            DeliveryKeys::kind,
            kind -> kind,
            Scalars.pattern("^[A-Za-z_][A-Za-z0-9_]{0,99}$"));

    private static final Key<Delivery, String> FROM = Key.<Delivery, String>of(
                    "from", Vocabularies.NODE, Delivery::from, "The sender.")
            .required()
            .examples("n2", "n3")
            .exampleSiblings("to: n1, kind: RequestPreVote, number: 1, lost: true");

    private static final Key<Delivery, String> TO = Key.<Delivery, String>of(
                    "to", Vocabularies.NODE, Delivery::to, "The receiver.")
            .required()
            .examples("n1", "n3")
            .exampleSiblings("from: n2, kind: RequestPreVote, number: 1, lost: true");

    private static final Key<Delivery, String> KIND = Key.<Delivery, String>of(
                    "kind", KIND_NAME, Delivery::kind, "The message type, as shown in results and traces.")
            .required()
            .examples("RequestPreVote", "AppendEntries")
            .exampleSiblings("from: n2, to: n1, number: 1, lost: true");

    private static final Key<Delivery, Integer> NUMBER = Key.<Delivery, Integer>of(
                    "number",
                    Scalars.count(1, Integer.MAX_VALUE),
                    Delivery::number,
                    "The sequence number of the message among messages of this type on this link, starting at 1.")
            .required()
            .examples("1", "2")
            .exampleSiblings("from: n2, to: n1, kind: AppendEntries, after: 300ms");

    private static final Key<Delivery, Long> AFTER = Key.<Delivery, Long>of(
                    "after", Scalars.TIME, Delivery::after, "The latency of the message.")
            .examples("8ms", "80ms")
            .exampleSiblings("from: n2, to: n1, kind: RequestPreVote, number: 1");

    private static final Key<Delivery, Boolean> LOST = Key.<Delivery, Boolean>of(
                    "lost",
                    Scalars.FLAG,
                    delivery -> delivery.isLost() ? true : null,
                    "Drops the message. Only true is allowed.")
            .examples("true", "true")
            .exampleSiblings("from: n2, to: n1, kind: RequestPreVote, number: 1");

    private static final Key<Delivery, Long> AGAIN = Key.<Delivery, Long>of(
                    "again", Scalars.TIME, Delivery::again, "The latency of a duplicate.")
            .defaultDescription("no duplicate")
            .examples("9ms", "90ms")
            .exampleSiblings("from: n2, to: n1, kind: AppendEntries, number: 1, after: 8ms");

    private DeliveryKeys() {}

    static Shape<Delivery> shape() {
        return Shape.<Delivery>of(
                        "delivery",
                        "A fixed outcome for a single message: either its latency or its loss.",
                        "network: {deliveries: [{…}]}")
                .key(FROM)
                .key(TO)
                .key(KIND)
                .key(NUMBER)
                .key(AFTER)
                .key(LOST)
                .key(AGAIN)
                .exactlyOne(List.of(AFTER, LOST))
                .rule(DeliveryKeys::checkLost)
                .make(values -> new Delivery(
                        values.get(FROM),
                        values.get(TO),
                        values.get(KIND),
                        values.get(NUMBER),
                        values.find(AFTER),
                        values.find(AGAIN)));
    }

    private static void checkLost(Values values, Scope scope) {
        if (Boolean.FALSE.equals(values.find(LOST))) {
            scope.problem(
                    ProblemCode.NEEDS_ANOTHER_KEY,
                    values.at(LOST),
                    "'lost' must be true: use 'after' for a message that is delivered");
        }
        if (values.has(LOST) && values.has(AGAIN)) {
            scope.problem(ProblemCode.EXCLUDE_EACH_OTHER, values.keyAt(AGAIN), "a lost message cannot be duplicated");
        }
    }

    private static String kind(String text) {
        if (!text.matches("[A-Za-z_][A-Za-z0-9_]{0,99}")) {
            throw new IllegalArgumentException("'" + text + "' is not a message type: write its simple class name");
        }
        return text;
    }
}
