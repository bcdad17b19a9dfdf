package dev.orrery.scenarios.invocation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ShellQuotingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            scenarios\\orrery.cmd | scenarios\\orrery.cmd | 'scenarios\\orrery.cmd'
            my runs\\             | "my runs\\\\"         | 'my runs\\'
            @nodes.txt            | "@nodes.txt"          | @nodes.txt
            p99="< 1s"            | "p99=""< 1s\"""       | 'p99="< 1s"'
            """)
    void wordIsQuotedForEachPlatform(String word, String windows, String posix) {
        assertEquals(windows, Reproduction.quoted(word, /* isWindows= */ true));
        assertEquals(posix, Reproduction.quoted(word, /* isWindows= */ false));
    }
}
