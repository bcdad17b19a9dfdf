package dev.orrery.scenarios.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.reports.nodes.NodeFile;
import dev.orrery.reports.nodes.NodeFileException;
import dev.orrery.reports.nodes.NodeGroup;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configurations that are still templates. In each, ~ is a line break. */
final class TemplatesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backend u~{% for host in web %}~server app {{ host }}:80~{% endfor %}  | 2
            backend u~server a x:80~{% if spare %}~server b y:80~{% endif %}       | 3
            backend u~server a x:80~{{- range .Spare }} server b y:80 {{ end }}    | 3
            backend u~server a x:80~<% if @spare %>~server b y:80~<% end %>        | 3
            backend u~server a x:80~{#~server b y:80~#}                            | 3
            backend u~server a x:80~${MORE_SERVERS}                                | 3
            backend u~server a x:80 {{ options }}                                  | 2
            defaults~balance {{ policy }}~backend u~server a x:80                  | 2
            upstream u {~server a;~<% if @spare %> server b;~}                     | 3
            upstream u {~server a;~{% if spare %} server b; {% endif %}~}          | 3
            a~{{hosts}}                                                            | 2
            """)
    void templateThatCanChangeThePoolIsRejected(String text, int line) {
        assertEquals(
                line, assertThrows(NodeFileException.class, () -> read(text)).line());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listen stats~{% if password %}~stats auth admin:{{ password }}~{% endif %}~backend u~server a x:80",
                "backend u~stats auth admin:{{ password }}~server a x:80",
                "listen u~log-format {%[src]}~server a ${HOST}:80",
                "upstream u { server a; } server { server_name {{ name }}; }"
            })
    void variableElsewhereIsHarmless(String text) {
        assertEquals(1, read(text).members().size());
    }

    private static NodeGroup read(String text) {
        return NodeFile.read(text.replace('~', '\n'), null, "");
    }
}
