package dev.orrery.scenarios.history.format;

import dev.orrery.sim.history.History;
import dev.orrery.sim.history.file.HistoryText;
import dev.orrery.sim.history.file.UnreadableHistoryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads sessions of transactions in the format of dbcop, either alone or as the {@code "data"} of a generated file. The
 * transactions of a session are in order; the order between sessions is unknown.
 *
 * <pre>{@code
 * [[{"events":[{"Write":{"variable":0,"version":1}}],"committed":true}],
 *  [{"events":[{"Read":{"variable":0,"version":1}}],"committed":true}]]
 * }</pre>
 *
 * <p>An event may also be {@code ["w",0,1]} or {@code ["r",0,1]}. The version null is the one before any write, and so
 * is 0 if no transaction writes it.
 */
final class DbcopJson {
    private static final Pattern SESSIONS = Pattern.compile("\\s*\\[\\s*\\[\\s*(\\]|\\{\\s*\"(events|committed)\")");
    private static final Pattern GENERATED = Pattern.compile("\\s*\\{\\s*\"(params|info|start|end|data)\"\\s*:");
    private static final Pattern DATA = Pattern.compile("\"data\"\\s*:\\s*\\[\\s*[\\[\\]]");
    private static final String TRANSACTION_FORM =
            "is not a transaction, such as {\"events\":[{\"Write\":{\"variable\":0,\"version\":1}}],\"committed\":true}";

    private final HistoryText source;
    private final SessionHistory history = new SessionHistory();

    private DbcopJson(HistoryText source) {
        this.source = source;
    }

    static boolean recognizes(String text) {
        return SESSIONS.matcher(text).lookingAt()
                || (GENERATED.matcher(text).lookingAt() && DATA.matcher(text).find());
    }

    static History read(HistoryText source) throws UnreadableHistoryException {
        Object document = JsonEvents.document(source);
        Object sessions = document instanceof Map<?, ?> generated ? generated.get("data") : document;
        return new DbcopJson(source).history(sessions);
    }

    private History history(@Nullable Object sessions) throws UnreadableHistoryException {
        int session = 0;
        for (Object transactionsOfSession : list(sessions, "expected an array of sessions")) {
            int number = 0;
            for (Object transaction :
                    list(transactionsOfSession, "session " + session + " is not an array of transactions")) {
                add(transaction, session, "transaction " + number++ + " of session " + session + " ");
            }
            session++;
        }
        return history.history();
    }

    private void add(@Nullable Object json, int session, String name) throws UnreadableHistoryException {
        if (!(json instanceof Map<?, ?> fields) || !(fields.get("committed") instanceof Boolean committed)) {
            throw source.error(0, name + TRANSACTION_FORM);
        }
        List<ReadOrWrite> parts = new ArrayList<>();
        for (Object event : list(fields.get("events"), name + TRANSACTION_FORM)) {
            ReadOrWrite part = part(event);
            if (part == null) {
                throw source.error(0, name + "has an event that is not a Read or Write with variable and version");
            }
            parts.add(part);
        }
        history.add(session, committed, parts);
    }

    private static @Nullable ReadOrWrite part(@Nullable Object event) {
        boolean write = false;
        Object key = null;
        Object version = null;
        if (event instanceof List<?> words && words.size() == 3) {
            write = "w".equals(words.get(0));
            key = write || "r".equals(words.get(0)) ? words.get(1) : null;
            version = words.get(2);
        } else if (event instanceof Map<?, ?> named && named.size() == 1) {
            write = named.containsKey("Write");
            if (named.get(write ? "Write" : "Read") instanceof Map<?, ?> fields) {
                key = fields.get("variable");
                version = fields.get("version");
            }
        }
        return key == null || (write && version == null) ? null : new ReadOrWrite(write, key, version);
    }

    private List<?> list(@Nullable Object json, String errorMessage) throws UnreadableHistoryException {
        if (json instanceof List<?> list) {
            return list;
        }
        throw source.error(0, errorMessage);
    }
}
