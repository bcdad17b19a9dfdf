package dev.orrery.reports.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings around the server lines of a configuration. In the tables, ~ is a line break. */
final class ProxyRulesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            $uri         | rewrite ^/v1(.*) $1 break;                | 1
            $uri         | try_files $uri /index.php;                | 1
            $uri         | try_files $uri @app;                      | 0
            $uri         | rewrite ^/v1(.*) $1 permanent;            | 0
            $uri         | } server { rewrite ^/v1(.*) $1 break;     | 0
            $request_uri | rewrite ^/v1(.*) $1 break;                | 0
            $arg_user    | rewrite ^/v1(.*) $1 break;                | 0
            $arg_user    | rewrite ^/u/(.*) /?user=$1;               | 1
            $arg_user    | set $args user=1;                         | 1
            """)
    void nginxRewriteIsAWarningOnlyIfItChangesTheKey(String key, String directive, int warnings) {
        String text = "upstream u { hash %s consistent; server a; } server { location / { proxy_pass http://u; } %s }";
        assertEquals(
                warnings, read(text.formatted(key, directive)).warnings(false).size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uri          | http-request replace-path /v1(.*) /                     | 1
            uri          | frontend f~http-request set-path /a~default_backend u   | 1
            uri          | frontend f~http-request set-path /a~default_backend v   | 0
            uri          | http-request set-header Host a                          | 0
            url_param id | http-request set-path /a                                | 0
            url_param id | http-request set-query id=1                             | 1
            hdr(host)    | http-request set-header Host a                          | 1
            hdr(host)    | http-request set-header Hostname a                      | 0
            hdr(host)    | http-response set-header Host a                         | 0
            source       | http-request set-src hdr(x-real-ip)                     | 1
            """)
    void haproxyRewriteIsAWarningOnlyIfItChangesTheKey(String key, String rules, int warnings) {
        assertEquals(
                warnings,
                read("backend u~balance " + key + "~server a x:80~" + rules)
                        .warnings(false)
                        .size());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            upstream u { server a; }                                            | policy         | round-robin
            upstream u { random two least_conn; server a; }                     | policy         | two-choices
            upstream u { sticky; ip_hash; server a; }                           | policy         |
            backend u~balance first~server a x:80                               | policy         |
            defaults~balance leastconn~backend u~server a x:80                  | policy         | least-connections
            defaults~timeout server 500~backend u~server a x:80                 | timeout        | 500ms
            defaults~option redispatch~backend u~no option redispatch~server a x:80 | redispatch | false
            defaults~timeout connect 5s~backend u~server a x:80                 | connect-timeout | 5s
            backend u~option httpchk~timeout check 9s~server a x:80 check       | check-timeout  | 9s
            backend u~timeout check 9s~server a x:80 check                      | check-timeout  | 9s
            backend u~timeout queue 9s~server a x:80 maxconn 2                  | queue-timeout  | 9s
            backend u~retry-on none~retries 5~server a x:80                     | retries        | 0
            backend u~default-server check inter 1s~server a x:80               | check-interval | 1s
            backend u~default-server check~server a x:80 no-check               | check-interval |
            backend u~server a x:80 cookie check                                | check-interval |
            backend u~option httpchk GET /~server a x:80 check                  | check          | http
            """)
    void directiveBecomesAnOption(String text, String option, String value) {
        assertEquals(value, read(text).rules().options().get(option));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            proxy_read_timeout 5;        | ''                     | timeout | 5s
            proxy_read_timeout 5;        | proxy_read_timeout 1m; | timeout | 1m
            proxy_read_timeout 1m30s;    | ''                     | timeout | 90s
            proxy_read_timeout 1d;       | ''                     | timeout | 24h
            proxy_connect_timeout 2;     | ''                     | connect-timeout | 2s
            fastcgi_read_timeout 5;      | ''                     | timeout | 1m
            ''                           | ''                     | retries | 2
            proxy_next_upstream_tries 2; | ''                     | retries | 1
            proxy_next_upstream off;     | ''                     | retries | 0
            """)
    void locationInheritsFromItsBlocks(String outer, String inner, String option, String value) {
        String text =
                "http { upstream u { server a; server b; server c; } %s server { location /x { proxy_read_timeout 9; }"
                        + " location / { proxy_pass http://u/; %s } } }";
        assertEquals(value, read(text.formatted(outer, inner)).rules().options().get(option));
    }

    @Test
    void settingsThatCannotBeSimulatedAreListed() {
        assertEquals(
                List.of("'${T}' on line 2", "'maxqueue' on line 3"),
                read("backend u~timeout server ${T}~server a x:80 maxqueue 5~server b y:80 maxqueue 5")
                        .rules()
                        .omitted());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            backend u~option forwardfor~http-request set-header A b~server a x:80 ssl verify none |
            backend u~option abortonclose~server a x:80                                          | 'option abortonclose'
            backend u~http-request disable-l7-retry if is_api~server a x:80                      | 'http-request disable-l7-retry'
            backend u~server a x:80 check on-error mark-down                                     | 'on-error'
            upstream u { server a; } server { gzip on; location / { proxy_pass http://u; } }     |
            upstream u { server a; } server { mirror /m; location / { proxy_pass http://u; } }   | 'mirror'
            upstream u { server a; } server { location / { proxy_pass http://u; error_page 502 = @b; } } | 'error_page'
            upstream u { server a; } server { location /x { mirror /m; } location / { proxy_pass http://u; } } |
            """)
    void unknownDirectiveIsNamed(String text, String name) {
        assertEquals(
                name == null ? List.of() : List.of("'" + name + "'"),
                read(text).rules().omitted().stream()
                        .map(each -> each.replaceFirst(" on line.*", ""))
                        .toList());
    }

    private static NodeGroup read(String text) {
        return NodeFile.read(text.replace('~', '\n'), "u", "");
    }

    @ParameterizedTest
    @CsvSource({"roundrobin, '', 1, 0", "static-rr, '', 0, 0", "static-rr, maxconn 9, 1, 1"})
    void slowStartDoesNotChangeTheWeightsOfStaticRoundRobin(String policy, String limit, int flags, int omitted) {
        ProxyRules rules = read("backend u~server a x:80 check slowstart 30s " + limit + "~balance " + policy)
                .rules();
        assertEquals(
                List.of(flags, omitted),
                List.of(rules.backends().get(0).flags().size(), rules.omitted().size()));
    }

    @Test
    void slowStartWithoutAUnitIsInMilliseconds() {
        assertEquals(
                List.of("slow-start=30s"),
                read("backend u~server a x:80 check slowstart 30000")
                        .rules()
                        .backends()
                        .get(0)
                        .flags());
    }
}
