package dev.orrery.scenarios.history.format;

import dev.orrery.sim.check.model.EtcdRequest;
import dev.orrery.sim.check.model.EtcdRequest.Condition;
import dev.orrery.sim.check.model.EtcdRequest.Keys;
import dev.orrery.sim.check.model.EtcdResponse;
import dev.orrery.sim.check.model.EtcdResponse.Found;
import dev.orrery.sim.check.model.EtcdResponse.Result;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads requests and responses in {@code operations.json}, a report of etcd's robustness tests. A response with an error is unknown: the
 * request may have taken effect. Anything that {@link dev.orrery.sim.check.model.EtcdModel} does not support is refused by its name.
 */
final class EtcdJson {
    /** The shortest value of which only a hash is recorded. */
    private static final int HASHED_LENGTH = 20;

    private static final int FNV_OFFSET = 0x811C9DC5;
    private static final int FNV_PRIME = 0x01000193;

    private final HistoryText source;

    /** The place of the operation in the text. */
    private final int place;

    EtcdJson(HistoryText source, int place) {
        this.source = source;
        this.place = place;
    }

    /** Returns whether the input of an operation is a request to etcd. */
    static boolean isRequest(Map<?, ?> input) {
        return input.get("Type") instanceof String && input.containsKey("Txn");
    }

    /** Returns the name of the operation, such as {@code lease-grant}. */
    String name(Map<?, ?> request) {
        return switch (String.valueOf(request.get("Type"))) {
            case "leaseGrant" -> "lease-grant";
            case "leaseRevoke" -> "lease-revoke";
            default -> String.valueOf(request.get("Type"));
        };
    }

    EtcdRequest request(Map<?, ?> request) throws UnreadableHistoryException {
        requireKnown(request, "Type", "LeaseGrant", "LeaseRevoke", "Range", "Txn", "Defragment", "Compact");
        String type = String.valueOf(request.get("Type"));
        return switch (type) {
            case "range" -> {
                Map<?, ?> range = map(request, "Range");
                requireKnown(range, "Start", "End", "Limit", "Revision");
                yield new EtcdRequest.Range(keys(range), number(range, "Revision"));
            }
            case "txn" -> {
                Map<?, ?> transaction = map(request, "Txn");
                requireKnown(transaction, "Conditions", "OperationsOnSuccess", "OperationsOnFailure");
                List<Condition> conditions = new ArrayList<>();
                for (Map<?, ?> condition : maps(transaction, "Conditions")) {
                    requireKnown(condition, "Key", "ExpectedRevision", "ExpectedVersion");
                    conditions.add(new Condition(
                            text(condition, "Key"),
                            number(condition, "ExpectedRevision"),
                            number(condition, "ExpectedVersion")));
                }
                yield new EtcdRequest.Transaction(
                        conditions,
                        steps(transaction, "OperationsOnSuccess"),
                        steps(transaction, "OperationsOnFailure"));
            }
            case "leaseGrant" -> new EtcdRequest.Grant(number(map(request, "LeaseGrant"), "LeaseID"));
            case "leaseRevoke" -> new EtcdRequest.Revoke(number(map(request, "LeaseRevoke"), "LeaseID"));
            case "compact" -> new EtcdRequest.Compact(number(map(request, "Compact"), "Revision"));
            case "defragment" -> new EtcdRequest.Defragment();
            default -> throw source.error(place, "requests of type '" + type + "' to etcd are not supported");
        };
    }

    private List<EtcdRequest.Step> steps(Map<?, ?> transaction, String name) throws UnreadableHistoryException {
        List<EtcdRequest.Step> steps = new ArrayList<>();
        for (Map<?, ?> step : maps(transaction, name)) {
            String type = text(step, "Type");
            steps.add(
                    switch (type) {
                        case "range-operation" -> keys(map(step, "Range"));
                        case "put-operation" -> {
                            Map<?, ?> put = map(step, "Put");
                            requireKnown(put, "Key", "Value", "LeaseID");
                            yield new EtcdRequest.Put(text(put, "Key"), value(put), number(put, "LeaseID"));
                        }
                        case "delete-operation" -> {
                            requireKnown(map(step, "Delete"), "Key");
                            yield new EtcdRequest.Delete(text(map(step, "Delete"), "Key"));
                        }
                        default ->
                            throw source.error(place, "the step '" + type + "' of a transaction is not supported");
                    });
        }
        return steps;
    }

    /** Returns the response; null if the request may or may not have taken effect. */
    @Nullable
    EtcdResponse response(Map<?, ?> response) throws UnreadableHistoryException {
        requireKnown(
                response,
                "Txn",
                "Range",
                "LeaseGrant",
                "LeaseRevoke",
                "Defragment",
                "Compact",
                "ClientError",
                "Revision",
                "PartialResponse",
                "Persisted",
                "PersistedRevision",
                "Error");
        if (!text(response, "ClientError").isEmpty()) {
            return EtcdResponse.refused();
        }
        if (Boolean.TRUE.equals(response.get("Persisted"))) {
            return EtcdResponse.incomplete(number(response, "PersistedRevision"));
        }
        if (response.isEmpty() || !text(response, "Error").isEmpty()) {
            return null;
        }
        long revision = Math.max(EtcdResponse.UNKNOWN, number(response, "Revision"));
        if (response.get("Range") instanceof Map<?, ?> range) {
            return new EtcdResponse(revision, false, true, true, List.of(result(range)));
        }
        if (Boolean.TRUE.equals(response.get("PartialResponse")) || !(response.get("Txn") instanceof Map<?, ?> done)) {
            return EtcdResponse.incomplete(revision);
        }
        List<Result> results = new ArrayList<>();
        for (Map<?, ?> result : maps(done, "Results")) {
            results.add(result(result));
        }
        return new EtcdResponse(revision, false, true, !Boolean.TRUE.equals(done.get("Failure")), results);
    }

    private Result result(Map<?, ?> result) throws UnreadableHistoryException {
        requireKnown(result, "KVs", "Count", "Deleted");
        List<Found> found = new ArrayList<>();
        for (Map<?, ?> key : maps(result, "KVs")) {
            requireKnown(key, "Key", "Value", "ModRevision", "Version");
            found.add(new Found(text(key, "Key"), value(key), number(key, "ModRevision"), number(key, "Version")));
        }
        return new Result(found, number(result, "Count"), number(result, "Deleted"));
    }

    private Keys keys(Map<?, ?> range) throws UnreadableHistoryException {
        String end = text(range, "End");
        return new Keys(text(range, "Start"), end.isEmpty() ? null : end, number(range, "Limit"));
    }

    /** Returns a value. A long one is represented by its hash, which may be all that is recorded. */
    private String value(Map<?, ?> of) throws UnreadableHistoryException {
        Map<?, ?> value = map(of, "Value");
        String text = text(value, "Value");
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (number(value, "Hash") == 0 && bytes.length < HASHED_LENGTH) {
            return text;
        }
        int hash = FNV_OFFSET;
        for (byte b : bytes) {
            hash = (hash ^ (b & 0xFF)) * FNV_PRIME;
        }
        return "hash " + (number(value, "Hash") == 0 ? Integer.toUnsignedLong(hash) : number(value, "Hash"));
    }

    /** Requires that no other field has a value, except null, 0, false or an empty text. */
    private void requireKnown(Map<?, ?> object, String... names) throws UnreadableHistoryException {
        for (Map.Entry<?, ?> field : object.entrySet()) {
            Object value = field.getValue();
            boolean isEmpty = value == null || value.equals(0L) || value.equals(false) || value.equals("");
            if (!isEmpty && !List.of(names).contains(String.valueOf(field.getKey()))) {
                throw source.error(place, "the field '" + field.getKey() + "' of etcd's operations is not supported");
            }
        }
    }

    private static Map<?, ?> map(Map<?, ?> in, String name) {
        return in.get(name) instanceof Map<?, ?> map ? map : Map.of();
    }

    private static List<Map<?, ?>> maps(Map<?, ?> in, String name) {
        List<Map<?, ?>> maps = new ArrayList<>();
        for (Object element : in.get(name) instanceof List<?> list ? list : List.of()) {
            maps.add(element instanceof Map<?, ?> map ? map : Map.of());
        }
        return maps;
    }

    private static String text(Map<?, ?> in, String name) {
        return in.get(name) instanceof String text ? text : "";
    }

    private long number(Map<?, ?> in, String name) throws UnreadableHistoryException {
        Object number = in.get(name);
        if (number == null || number instanceof Long) {
            return number == null ? 0 : (Long) number;
        }
        throw source.error(place, "'" + name + "' must be a number, not " + number);
    }
}
