package dev.orrery.scenarios.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.orrery.algorithms.file.tree.FilesModel;
import dev.orrery.scenarios.history.format.HistoryFormat;
import dev.orrery.sim.history.History;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ModelGuessTest {

    @Test
    void modelIsGuessedFromTheNamesOfTheOperations() throws Exception {
        assertGuessed("register", "{:process 0 :type :invoke :f :read}");
        assertGuessed("cas-register", "{:process 0 :type :invoke :f :cas :value [1 2]}");
        assertGuessed("mutex", "{:process 0 :type :invoke :f :acquire}");
        assertGuessed("queue", "{:process 0 :type :invoke :f :enqueue :value 1}");
        assertGuessed("stack", "{:process 0 :type :invoke :f :pop}");
        assertGuessed("text", "{:process 0 :type :invoke :f :get :key \"0\"}");
        assertGuessed("counter", "{:process 0 :type :invoke :f :add :value 1}");
        assertGuessed("list-append", "{:process 0 :type :invoke :f :txn :value [[:append 1 2]]}");
        assertGuessed("rw-register", "{:process 0 :type :invoke :f :txn :value [[:w 1 2] [:r 1 nil]]}");
        assertGuessed("long-fork", "{:process 0 :type :invoke :f :txn :value [[:r 1 nil] [:r 2 nil]]}");
        assertGuessed("bank", "{:process 0 :type :invoke :f :transfer :value {:from 1 :to 2 :amount 3}}");
        assertGuessed("multi-register", "{:process 0 :type :invoke :f :txn :value []}");
    }

    @Test
    void modelIsGuessedFromTheResultsOfTheOperations() throws Exception {
        assertGuessed(
                "set",
                "{:process 0 :type :invoke :f :add :value 1} {:process 0 :type :ok :f :add :value 1}"
                        + "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value #{1}}");
        assertGuessed("bank", "{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value {0 10 1 20}}");
        assertGuessed(
                "fenced-mutex", "{:process 0 :type :invoke :f :acquire} {:process 0 :type :ok :f :acquire :value 7}");
    }

    @Test
    void operationsOfFilesAreThoseOfTheirModel() {
        assertEquals(FilesModel.NAME, ModelGuess.FILES);
        assertEquals(FilesModel.OPERATIONS, ModelGuess.FILE_OPERATIONS);
    }

    @Test
    void modelsOfMaelstromWorkloadsAreGuessed() throws Exception {
        assertGuessed("set", "{:process 0 :type :invoke :f :broadcast :value 1}");
        assertGuessed("unique-ids", "{:process 0 :type :invoke :f :generate}");
        assertGuessed("kafka", "{:process 0 :type :invoke :f :send :value [[:send \"9\" 1]]}");
        assertGuessed("kafka", "{:process 0 :type :invoke :f :poll :value [[:poll]]}");
        assertGuessed("queue", "{:process 0 :type :invoke :f :drain}");
        assertGuessed("deque", "{:process 0 :type :invoke :f :pop-front}");
    }

    @Test
    void transactionsThatWriteAValueTwiceAreGuessedAsMultiRegister() throws Exception {
        String write = "{:process 0 :type :invoke :f :txn :value [[:w :x 1]]}";

        assertGuessed("rw-register", write + write.replace("0 ", "1 ").replace(":x", ":y"));
        assertGuessed("multi-register", write + write.replace("0 ", "1 "));
    }

    @Test
    void getAndPutAreGuessedAsRegisterUnlessKeysBeginWithAnEmptyText() throws Exception {
        assertGuessed("register", "{:process 0 :type :invoke :f :put :key 1 :value 5}");
        assertGuessed("register", "{:process 0 :type :invoke :f :set :key 1 :value \"a\"}");
        assertGuessed(
                "text",
                "{:process 0 :type :invoke :f :put :key 1 :value \"a\"} {:process 1 :type :invoke :f :get :key 2}"
                        + "{:process 1 :type :ok :f :get :key 2 :value \"\"}");
    }

    @Test
    void acquireWithANumberIsGuessedAsSemaphore() throws Exception {
        assertGuessed("semaphore", "{:process 0 :type :invoke :f :acquire :value 2}");
        assertGuessed("counting-semaphore", "{:process 0 :type :invoke :f :incr}");
        assertGuessed("counter", "{:process 0 :type :invoke :f :incr} {:process 0 :type :ok :f :incr :value 1}");
    }

    @Test
    void readOfSeveralValuesIsGuessedAsMultiValueRegister() throws Exception {
        assertGuessed(
                "mv-register",
                "{:process 0 :type :invoke :f :write :key 1 :value 5}"
                        + "{:process 1 :type :invoke :f :read :key 1} {:process 1 :type :ok :f :read :key 1 :value [5 6]}");
    }

    @Test
    void operationsOnPathsAreGuessedAsFiles() throws Exception {
        assertGuessed(
                "files",
                "{:process 0 :type :invoke :f :append :value [\"/a\" 1]} {:process 1 :type :invoke :f :read :value \"/a\"}");
        assertGuessed("append", "{:process 0 :type :invoke :f :append :value 1} {:process 1 :type :invoke :f :read}");
    }

    @Test
    void noModelIsGuessedIfNoneHasTheOperations() throws Exception {
        assertEquals(Optional.empty(), guess("{:process 0 :type :invoke :f :teleport}"));
        assertEquals(
                Optional.empty(),
                guess("{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value #{1}}"
                        + "{:process 0 :type :invoke :f :write :value 1}"));
    }

    @Test
    void guessedModelsExist() throws Exception {
        List<String> names =
                HistoryChecker.all().stream().map(HistoryChecker::model).toList();
        for (String f : List.of("read", "cas", "append", "add", "enqueue", "push", "insert", "acquire")) {
            String guess = guess("{:process 0 :type :invoke :f :" + f + "}").orElse("none");
            assertEquals(true, names.contains(guess), f + ": " + guess);
        }
    }

    private static void assertGuessed(String model, String text) throws Exception {
        assertEquals(Optional.of(model), guess(text), text);
    }

    private static Optional<String> guess(String text) throws Exception {
        History history = HistoryFormat.JEPSEN_EDN.read(text);
        return ModelGuess.of(
                history,
                HistoryChecker.all().stream().map(HistoryChecker::model).toList());
    }
}
