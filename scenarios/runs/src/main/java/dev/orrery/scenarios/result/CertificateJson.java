package dev.orrery.scenarios.result;

import static dev.orrery.reports.document.Codec.INDEX;
import static dev.orrery.reports.document.Codec.TEXT;
import static dev.orrery.reports.document.Codec.list;
import static dev.orrery.reports.document.Codec.object;

import dev.orrery.reports.document.Codec;
import dev.orrery.reports.document.Keys;
import dev.orrery.sim.check.certificate.Anomaly;
import dev.orrery.sim.check.certificate.Certificate;
import dev.orrery.sim.check.certificate.Explanation;
import dev.orrery.sim.check.certificate.Explanation.Attempt;
import dev.orrery.sim.check.certificate.Explanation.Refusal;
import dev.orrery.sim.check.certificate.Linearization;
import dev.orrery.sim.check.certificate.Linearization.LegalOrder;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The keys of the proof of a verdict, one for each kind. Operations are indices of the history. */
public final class CertificateJson {
    private static final Codec<List<Integer>> INDICES = list(INDEX);
    private static final Codec<Anomaly> ANOMALY = Codec.word(Anomaly.values(), Anomaly::code);

    private static final Codec<Refusal> REFUSAL = object(
            keys -> new Refusal(keys.key("operation", Refusal::operation, INDEX), keys.key("why", Refusal::why, TEXT)));

    private static final Codec<Attempt> ATTEMPT = object(keys -> new Attempt(
            keys.key("order", Attempt::order, INDICES),
            keys.key("states", Attempt::states, list(TEXT)),
            keys.key("state", Attempt::state, TEXT),
            keys.key("refusals", Attempt::refusals, list(REFUSAL))));

    private static final Codec<Explanation> EXPLANATION = object(keys -> new Explanation(
            keys.key("anomaly", Explanation::anomaly, ANOMALY),
            keys.key("sentence", Explanation::sentence, TEXT),
            keys.key("object", Explanation::object, TEXT),
            keys.key("operations", Explanation::operations, INDICES),
            keys.key("pending", Explanation::pending, INDICES),
            keys.key("stuck", Explanation::illegalOperation, INDEX),
            keys.key("prefix", Explanation::prefix, INDICES),
            keys.key("state", Explanation::state, TEXT),
            keys.key("attempts", Explanation::attempts, list(ATTEMPT))));

    private static final Codec<LegalOrder> LEGAL_ORDER = object(keys -> {
        keys.written("object", LegalOrder::object, TEXT);
        keys.written("order", LegalOrder::indices, INDICES);
        return new LegalOrder("", List.of());
    });

    private CertificateJson() {}

    /**
     * Names the key of a certificate, if there is one. A legal order is not read back: it needs the operations of the history.
     *
     * @param certificate returns the certificate
     */
    public static <T> @Nullable Certificate certificate(Keys<T> keys, Function<T, @Nullable Certificate> certificate) {
        keys.written(
                "linearization",
                whole -> certificate.apply(whole) instanceof Linearization legal ? legal.objects() : null,
                list(LEGAL_ORDER));
        return keys.optional(
                "explanation",
                whole -> certificate.apply(whole) instanceof Explanation explanation ? explanation : null,
                EXPLANATION);
    }
}
