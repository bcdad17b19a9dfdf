package dev.orrery.services;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reason in the output of common interpreters and test runners. A bar separates lines. */
final class FailureLineTest {
    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
            ConnectionError: retrying|lost order 7 # lost order 7
            Traceback (most recent call last):|  File "t.py", line 1|AssertionError: twice # AssertionError: twice
            E   AssertionError: twice|E   assert not [21]|FAILED t.py::test_a|1 failed, 2 passed in 0.05s # AssertionError: twice
            E   assert 1 == 2|t.py:2: AssertionError|=== 1 failed in 0.01s === # assert 1 == 2
            AssertionError: 1 != 2|Ran 1 test in 0.000s|FAILED (failures=1) # AssertionError: 1 != 2
            AssertionError: Lists differ: [1] != [2]|- [1]|+ [2] : twice|Ran 1 test in 0.000s|FAILED (failures=1) # AssertionError: twice
            psql:a.sql:1: ERROR:  order lost|CONTEXT:  PL/pgSQL function inline_code_block line 1 at ASSERT # psql:a.sql:1: ERROR:  order lost
            ERROR:  relation "t" does not exist|LINE 1: table t|              ^ # ERROR:  relation "t" does not exist
            AssertionError [ERR_ASSERTION]: twice|    at main (t.js:1:1) {|}|Node.js v20.20.2 # AssertionError [ERR_ASSERTION]: twice
            not ok 1 - a|  error: 'money lost'|  code: 'ERR_ASSERTION'|  ... # money lost
            --- FAIL: TestLock (0.00s)|    lock_test.go:9: two holders|FAIL # lock_test.go:9: two holders
            panic: two holders|goroutine 1 [running]:|main.main()|    main.go:4 +0x25 # panic: two holders
            Exception in thread "main" a.Lost: twice|    at A.main(A.java:3)|Caused by: a.B|    ... 1 more # a.Lost: twice
            '  => a.Lost: twice|[    1 tests failed    ]' # a.Lost: twice
            'PHP Fatal error: twice|Stack trace:|#0 {main}|  thrown in t.php' # PHP Fatal error: twice
            thread panicked at t.rs:2:5:|twice|note: run with RUST_BACKTRACE=1 # thread panicked at t.rs:2:5: / twice
            a|b|c|t.rb:1: twice (RuntimeError)|    from t.rb:2 # b / c / t.rb:1: twice (RuntimeError)
            """)
    void findsTheReason(String output, String reason) {
        assertEquals(": " + reason, FailureLine.suffix(List.of(output.split("\\|", -1))));
    }
}
