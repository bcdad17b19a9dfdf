package dev.orrery.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which changes to a released type count as breaks. The nested types stand for versions of a record, an enum and a sealed type. */
final class SignaturesTest {
    @Test
    void removedMethodAndNewAbstractMethodAreBreaks() {
        assertEquals(
                List.of("lacks: int a()", "asks for more: must implement int b()"),
                Signatures.breaks(Set.of("int a()"), Set.of("int b()", "must implement int b()")));
    }

    @Test
    void newMethodAndNewDefaultAreNotBreaks() {
        assertEquals(
                List.of(),
                Signatures.breaks(Set.of("int a()", "must implement int a()"), Set.of("int a()", "int b()")));
    }

    @ParameterizedTest
    @ValueSource(classes = {LongerRange.class, ShorterRange.class, SwappedRange.class, WiderRange.class})
    void changedComponentsAreABreak(Class<?> changed) {
        assertTrue(breaks(Range.class, changed).contains("lacks: has components [int from, int to]"));
    }

    @ParameterizedTest
    @ValueSource(classes = {MoreRoles.class, FewerRoles.class})
    void changedConstantsAreABreak(Class<?> changed) {
        assertTrue(breaks(Role.class, changed).contains("lacks: has cases [FOLLOWER, LEADER]"));
    }

    @ParameterizedTest
    @ValueSource(classes = {MoreReplies.class, FewerReplies.class, HiddenReplies.class, OpenReply.class})
    void changedSubtypesAreABreak(Class<?> changed) {
        assertEquals(List.of("lacks: has cases [No, Yes]"), breaks(Reply.class, changed));
    }

    @Test
    void recordsEnumsAndSealedTypesCanGainMethods() {
        assertEquals(List.of(), breaks(Range.class, RangeWithMethod.class));
        assertEquals(List.of(), breaks(Role.class, RoleWithMethod.class));
        assertEquals(List.of(), breaks(Reply.class, ReplyWithMethod.class));
    }

    @Test
    void subtypesCanChangeIfAllWereHidden() {
        assertEquals(List.of(), breaks(OpaqueReply.class, Reply.class));
    }

    @Test
    void newListOmitsInternalMethodsAndFields() {
        assertEquals(
                Set.of("interface", "can be extended", "static int OFFERED", "int offered()", "int experimental()"),
                Signatures.offered(WithInternals.class));
        assertEquals(
                List.of(),
                Signatures.breaks(Signatures.offered(WithInternals.class), Signatures.of(WithoutInternals.class)));
    }

    @Test
    void releasedInternalMembersAreStillChecked() {
        Set<String> released = Set.of("int internal()", "static int INTERNAL");
        assertEquals(List.of(), Signatures.breaks(released, Signatures.of(WithInternals.class)));
        assertEquals(
                List.of("lacks: int internal()", "lacks: static int INTERNAL"),
                breaks(WithInternals.class, WithoutInternals.class));
    }

    @Test
    void internalMarkDoesNotHideAnAbstractMethod() {
        assertEquals(Signatures.of(WithAbstractInternal.class), Signatures.offered(WithAbstractInternal.class));
        assertEquals(
                List.of("asks for more: must implement int internal()"),
                breaks(OpenReply.class, WithAbstractInternal.class));
    }

    private static List<String> breaks(Class<?> released, Class<?> changed) {
        return Signatures.breaks(
                Signatures.of(released),
                Signatures.of(changed).stream()
                        .map(line -> line.replace(changed.getName(), released.getName()))
                        .collect(Collectors.toSet()));
    }

    public interface WithInternals {
        int OFFERED = 1;

        @API(status = API.Status.INTERNAL)
        int INTERNAL = 2;

        default int offered() {
            return OFFERED;
        }

        @API(status = API.Status.EXPERIMENTAL)
        default int experimental() {
            return OFFERED;
        }

        @API(status = API.Status.INTERNAL)
        default int internal() {
            return INTERNAL;
        }
    }

    public interface WithoutInternals {
        int OFFERED = 1;

        default int offered() {
            return OFFERED;
        }

        default int experimental() {
            return OFFERED;
        }
    }

    public interface WithAbstractInternal {
        @API(status = API.Status.INTERNAL)
        int internal();
    }

    public record Range(int from, int to) {}

    /** A version that keeps every released constructor and accessor, and breaks only record patterns. */
    public record LongerRange(int from, int to, int step) {
        public LongerRange(int from, int to) {
            this(from, to, 1);
        }
    }

    public record ShorterRange(int from) {}

    public record SwappedRange(int to, int from) {}

    public record WiderRange(int from, long to) {}

    public record RangeWithMethod(int from, int to) {
        public int length() {
            return to - from;
        }
    }

    public enum Role {
        LEADER,
        FOLLOWER
    }

    public enum MoreRoles {
        LEADER,
        FOLLOWER,
        LEARNER
    }

    public enum FewerRoles {
        LEADER
    }

    public enum RoleWithMethod {
        LEADER,
        FOLLOWER;

        public boolean leads() {
            return this == LEADER;
        }
    }

    public sealed interface Reply permits Yes, No {}

    public sealed interface MoreReplies permits Yes, No, Maybe {}

    public sealed interface FewerReplies permits Yes {}

    public sealed interface HiddenReplies permits Yes, No, Hidden {}

    public sealed interface OpaqueReply permits Hidden {}

    public interface OpenReply {}

    public sealed interface ReplyWithMethod permits No, Yes {
        default boolean agrees() {
            return this instanceof Yes;
        }
    }

    public record Yes() implements Reply, MoreReplies, FewerReplies, HiddenReplies, ReplyWithMethod {}

    public record No() implements Reply, MoreReplies, HiddenReplies, ReplyWithMethod {}

    public record Maybe() implements MoreReplies {}

    record Hidden() implements HiddenReplies, OpaqueReply {}
}
