package dev.orrery.scenarios.language;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SuggestionTest {

    @Test
    void eachKindOfTypoHasDistanceOne() {
        assertEquals(0, Suggestion.distance("seed", "seed"));
        assertEquals(1, Suggestion.distance("sed", "seed"));
        assertEquals(1, Suggestion.distance("sseed", "seed"));
        assertEquals(1, Suggestion.distance("sead", "seed"));
        assertEquals(1, Suggestion.distance("rnu", "run"));
        assertEquals(3, Suggestion.distance("", "run"));
        assertEquals(3, Suggestion.distance("kitten", "sitting"));
        assertEquals(3, Suggestion.distance("ca", "abc"), "a swapped pair is not changed again");
    }

    @Test
    void nearestWordIsSuggested() {
        List<String> words = List.of("name", "protocol", "protocols", "seed");
        assertEquals(Optional.of("protocol"), Suggestion.nearest("protocl", words));
        assertEquals(Optional.of("protocols"), Suggestion.nearest("protocls", words));
        assertEquals(Optional.of("seed"), Suggestion.nearest("sede", words));
    }

    @Test
    void firstOfEquallyNearWordsIsSuggested() {
        assertEquals(Optional.of("road"), Suggestion.nearest("roax", List.of("road", "roar")));
        assertEquals(Optional.of("roar"), Suggestion.nearest("roax", List.of("roar", "road")));
    }

    @Test
    void shortestWordWithTheGivenPrefixIsSuggested() {
        assertEquals(Optional.of("raft-kv"), Suggestion.nearest("raft", List.of("raft-lock", "raft-kv", "paxos-kv")));
        assertEquals(Optional.empty(), Suggestion.nearest("ra", List.of("raft-kv")));
    }

    @Test
    void otherVersionIsSuggested() {
        List<String> products = List.of("kafka-3.9", "mongodb-7");
        assertEquals(Optional.of("mongodb-7"), Suggestion.nearest("mongodb-8.0.1", products));
        assertEquals(Optional.of("kafka-3.9"), Suggestion.nearest("kafka-2.13-3.7", products));
        assertEquals(Optional.empty(), Suggestion.nearest("mysql-8", products));
    }

    @Test
    void distantWordsAreNotSuggested() {
        assertEquals(Optional.empty(), Suggestion.nearest("protocol", List.of("prtcl", "name")));
        assertEquals(Optional.empty(), Suggestion.nearest("no", List.of("on", "of")), "half of it would be wrong");
        assertEquals(Optional.empty(), Suggestion.nearest("", List.of("a")));
    }
}
