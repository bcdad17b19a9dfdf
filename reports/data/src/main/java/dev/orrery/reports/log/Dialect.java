package dev.orrery.reports.log;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The logs of known tools, in the order in which they are tried. A dialect lists the fields whose meaning or unit does
 * not follow from {@link LogField}, in the syntax of {@code --log-format}.
 */
enum Dialect {
    K6_CSV("k6", Stamp.END, "metric_name metric_value", "duration=metric_value:ms"),
    K6_JSON("k6", Stamp.END, "metric data.value", "time=data.time,duration=data.value:ms"),
    /** JMeter ships with {@code sampleresult.timestamp.start=true}. Its field Latency is the time to the first byte. */
    JMETER("jmeter", Stamp.START, "timeStamp elapsed", "duration=elapsed:ms"),
    VEGETA("vegeta", Stamp.START, "timestamp latency code bytes_in", "duration=latency:ns,bytes=bytes_in"),
    HEY("hey", Stamp.START, "response-time offset", "time=offset:s,duration=response-time:s"),
    CADDY(
            "caddy",
            Stamp.END,
            "logger request.uri",
            "duration=duration:s,duration=latency:s,host=request.host,client=request.remote_addr,"
                    + "client=request.remote_ip,client=request.client_ip"),
    ENVOY("envoy", Stamp.START, "start_time duration response_flags", "duration=duration:ms"),
    /** A processing time is -1 if the target did not respond. Then the two timestamps give the duration. */
    ALB(
            "alb",
            Stamp.END,
            "elb_status_code target_processing_time",
            "start=request_creation_time,end=time,status=elb_status_code,pool=target_group_arn,bytes=sent_bytes,"
                    + "duration=request_processing_time+target_processing_time+response_processing_time:s"),
    HAPROXY("haproxy", Stamp.START, "Ta termination_state", "duration=Ta:ms"),
    TRAEFIK("traefik", Stamp.START, "request_count router duration", "duration=duration:ms,pool=router"),
    TRAEFIK_JSON(
            "traefik",
            Stamp.END,
            "DownstreamStatus Duration RequestPath",
            "start=StartUTC,start=StartLocal,duration=Duration:ns,status=DownstreamStatus,server=ServiceAddr,"
                    + "pool=ServiceName,client=ClientHost,host=RequestHost,bytes=DownstreamContentSize"),
    INGRESS_NGINX("ingress-nginx", Stamp.END, "request_time proxy_upstream_name", "duration=request_time:s"),
    NGINX("nginx", Stamp.END, "request_time", "duration=request_time:s"),
    NGINX_UPSTREAM("nginx", Stamp.END, "upstream_response_time", "duration=upstream_response_time:s"),
    APACHE("apache", Stamp.START, "time_received", "time=time_received"),
    CLOUDFRONT("cloudfront", Stamp.END, "x-edge-location cs-uri-stem", "duration=time-taken:s,host=x-host-header"),
    /** Unlike the W3C's draft, IIS logs milliseconds. */
    IIS("iis", Stamp.END, "s-ip cs-uri-stem", "duration=time-taken:ms,host=cs-host"),
    /** Any other log with named fields. */
    OTHER("", Stamp.ASSUMED_START, "", "");

    /** The moment that a log's only timestamp marks. */
    enum Stamp {
        START,
        END,
        ASSUMED_START
    }

    private static final String COMMON =
            "$remote_addr $_ $remote_user [$time_local] \"$request\" $status $body_bytes_sent";
    private static final String AGENT = " \"$http_referer\" \"$http_user_agent\"";
    private static final String INGRESS = COMMON + AGENT + " $request_length $request_time [$proxy_upstream_name] ";
    private static final String UPSTREAM =
            "$upstream_addr $upstream_response_length $upstream_response_time $upstream_status\n $req_id";
    private static final String ENVOY_START = "[$start_time] \"$request\" $status $response_flags ";
    private static final String ENVOY_END = "$bytes_received $bytes_sent $duration $_ \"$http_x_forwarded_for\""
            + " \"$http_user_agent\" \"$http_x_request_id\" \"$host\" \"$upstream_host\"";
    private static final String ISTIO_END = ENVOY_END + " $upstream_cluster $_ $_ $downstream_remote_address";

    /** The default line formats of these tools, in the syntax of {@link PatternRows}, with the most specific first. */
    static final List<String> PATTERNS = List.of(
            INGRESS + "[$proxy_alternative_upstream_name] " + UPSTREAM,
            INGRESS + UPSTREAM,
            "$client [$time] $frontend $pool/$server $TR/$Tw/$Tc/$Tr/$Ta $status $bytes_sent $_ $_ $termination_state"
                    + " $connections $_ $captures\"$request\"",
            "$client [$time] $frontend $pool/$server $Tw/$Tc/$Ta $bytes_sent $termination_state $connections $_/$_",
            "$_ $time app/$_ $client $server $request_processing_time $target_processing_time $response_processing_time"
                    + " $elb_status_code $_ $_ $sent_bytes \"$request\" \"$http_user_agent\" $_ $_ $target_group_arn\n"
                    + " \"$_\" \"$_\" \"$_\" $_ $request_creation_time",
            ENVOY_START + "$_ $_ \"$_\" " + ISTIO_END,
            ENVOY_START + "\"$_\" \"$_\" " + ISTIO_END,
            ENVOY_START + ENVOY_END,
            COMMON + AGENT + " $_ $_ \"$frontend\" \"$pool\" \"$server\" $TR $Tw $Tc $Tr $Ta $termination_state",
            COMMON + AGENT + " $request_count \"$router\" \"$server\" ${duration}ms",
            "^$host " + COMMON + "\n" + AGENT,
            COMMON + "\n" + AGENT);

    final String tool;
    final Stamp stamp;
    final String fields;
    private final String signature;

    Dialect(String tool, Stamp stamp, String signature, String fields) {
        this.tool = tool;
        this.stamp = stamp;
        this.signature = signature;
        this.fields = fields;
    }

    /** Returns the first dialect whose characteristic fields a log has. */
    static Dialect of(Rows rows) {
        return Stream.of(values())
                .filter(dialect -> dialect.fits(rows))
                .findFirst()
                .orElse(OTHER);
    }

    private boolean fits(Rows rows) {
        // With other punctuation, most signatures are common names, whose unit would only be a guess.
        Predicate<String> isPresent = name -> (this == K6_CSV || this == ENVOY)
                ? rows.indexOf(name) >= 0
                : rows.names().stream().anyMatch(name::equalsIgnoreCase);
        return Stream.of(signature.split(" ", -1)).allMatch(isPresent)
                && switch (this) {
                    // Without JMeter's spelling, any table could have its two names.
                    case JMETER -> rows.names().contains("timeStamp") || rows.indexOf("threadName") >= 0;
                    case NGINX_UPSTREAM ->
                        Stream.of(LogField.DURATION, LogField.START)
                                .allMatch(field -> field.among(rows.names()).isEmpty());
                    default -> true;
                };
    }

    /** Returns the names of the tools. */
    static List<String> tools() {
        return Stream.of(values())
                .filter(dialect -> dialect != OTHER)
                .map(dialect -> dialect.tool)
                .distinct()
                .sorted()
                .toList();
    }
}
