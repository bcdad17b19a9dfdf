package dev.orrery.scenarios.cli;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history that two services print. */
@Tag("slow")
final class PrintedHistoryTest extends ServiceRuns {
    /** Runs services in which {@code op NAME VALUE RESULT} prints an operation. After a restart, a service only sleeps. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            0 # mutex        # op acquire; sleep 1; op release      # sleep 2; op acquire; op release #
            1 # mutex        # op acquire; sleep 3; op release      # sleep 2; op acquire; op release #
            0 # mutex        # op acquire; sleep 3; op release      # sleep 2; op acquire; op release # kill
            0 # owner-mutex  # op acquire; sleep 3; op release      # sleep 2; op acquire; op release # stop
            1 # owner-mutex  # op acquire; sleep 3; op release      # sleep 2; op acquire; op release # pause
            1 # mutex        # event invoke acquire                 # sleep 2; op acquire; op acquire # kill
            0 # fenced-mutex # op acquire null 5                    # sleep 2; op acquire null 6      # kill
            1 # fenced-mutex # op acquire null 5                    # sleep 2; op acquire null 4      # kill
            0 # queue        # op enqueue 1; op enqueue 2           # sleep 2; op dequeue null 1      # kill
            1 # queue        # op enqueue 1; op dequeue null 1      # sleep 2; op dequeue null 1      # kill
            1 # register     # op write 1; op write 2; op read null 1 # true                          #
            0 # mutex        # op lock                              # sleep 2; op lock; op unlock     # kill
            0 # mutex        # op acquire; event invoke release; event fail release # sleep 2; op acquire # kill
            0 # mutex        # K=1 op acquire; K=2 op acquire; K=1 op release # sleep 2; K=2 op acquire # kill
            3 # register     # op write 1; op read 1; event invoke read; printf dots; event ok read 7 # true #
            1 # register     # op write 1; op read 1; event invoke read; event success read 7 # true #
            3 # register     # echo nothing                         # true                            #
            3 # register     # op write 1; op read 1; op read 1,,   # true                            #
            """)
    void historyDecides(int exitCode, String model, String first, String second, String fault) throws Exception {
        Files.writeString(directory.resolve("ops.sh"), """
                event() { echo "{\\"type\\": \\"$1\\", \\"f\\": \\"$2\\", \\"value\\": ${3:-null}${K:+, \\"key\\": $K}}"; }
                op() { event invoke $1 $2; event ok $1 ${3:-$2}; }
                [ ! -e /data/booted ] || exec sleep 999
                touch /data/booted
                sync
                """);
        run(
                exitCode,
                "a: {command: '. ops.sh; " + first + "; exec sleep 999'}, b: {command: '. ops.sh; " + second
                        + "; exec sleep 999'}",
                "run: sleep 10, history: output, model: " + model,
                fault == null ? "" : "{" + fault + ": a, at: 1s, for: 3s}");
    }

    @ParameterizedTest
    @CsvSource({"[1], 0", "[], 1"})
    void onlyTheReadsOfVerifyAreFinal(String ofVerify, int exitCode) throws Exception {
        Files.writeString(directory.resolve("ops.sh"), """
                op() { for type in invoke ok; do echo "{\\"type\\": \\"$type\\", \\"f\\": \\"$1\\", \\"value\\": $2}"; done; }
                """);
        run(
                exitCode,
                "a: {command: '. ops.sh; while sleep 1; do op read []; done'}",
                "run: '. ops.sh; op add 1; op read []', verify: '. ops.sh; op read " + ofVerify
                        + "; sleep 2; op read [1]', history: output",
                "");
    }

    @Test
    void eventAtTheMomentOfAKillBelongsToTheNextBoot() throws Exception {
        String event = "echo ''{\"type\": \"%s\", \"f\": \"write\", \"value\": 1}''; ";
        String write = event.formatted("invoke") + "sleep 0.5; " + event.formatted("ok");
        run(
                0,
                "a: {command: '" + write + (write + write).replace("write", "read") + "exec sleep 999'}",
                "run: sleep 12, history: output, model: register",
                "{kill: {node: a, restart-after: 1s}, every: 5s}");
    }
}
