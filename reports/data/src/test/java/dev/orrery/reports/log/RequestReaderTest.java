package dev.orrery.reports.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.orrery.reports.input.InvalidLineException;
import dev.orrery.sim.random.RandomStream;
import dev.orrery.sim.request.Request.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In these logs, ~ separates lines, and ' stands for a double quote. */
final class RequestReaderTest {
    private static final long START = 1_772_618_400_000_000_000L;
    private static final String COMBINED =
            "192.0.2.1 - - [04/Mar/2026:11:00:02 +0100] 'GET /a?b HTTP/1.1' 504 7 '-' 'x y'";
    private static final String ENVOY = "[2026-03-04T10:00:00.000Z] 'GET /a?b HTTP/2' 504 - ";
    private static final String ALB = "h2 2026-03-04T10:00:02.000000Z app/x/1 192.0.2.1:5 10.0.0.2:80 ";
    private static final String ALB_END = " 504 - 3 7 'GET https://a.example:443/a?b HTTP/2.0' 'x y' - - p";
    private static final String JMETER = "timeStamp,elapsed,label,responseCode,responseMessage,success~";

    @ParameterizedTest
    @ValueSource(
            strings = {
                COMBINED + " 9 2.000 [p] [] 10.0.0.1:80, 10.0.0.2:80 0, 7 1.000, 1.000 502, 504 id",
                COMBINED + " 9 2.000 [p] 10.0.0.2:80 7 1.500 504",
                COMBINED + " 'a; success=true x' urt=1.500 rt=2.000 ua='10.0.0.1:80 : 10.0.0.2:80' pool=p",
                "Mar 4 lb haproxy[1]: 192.0.2.1:5 [04/Mar/2026:10:00:00.000] f p/10.0.0.2:80 0/0/1/-1/2000 504 7 - - sH--"
                        + " 1/1/0/0/0 0/0 {a b|c} 'GET /a?b HTTP/1.1'",
                "192.0.2.1 - - [04/Mar/2026:10:00:00 +0000] 'GET /a?b HTTP/1.1' 504 7 '-' 'x y' 9 'p' '10.0.0.2:80' 2000ms",
                "lb haproxy[1]: 192.0.2.1 - - [04/Mar/2026:10:00:00 +0000] 'GET /a?b HTTP/1.1' 504 7 '' '' 5 000 'f' 'p'"
                        + " '10.0.0.2:80' 0 0 1 -1 2000 sH-- 1 1 0 0 0 0 0 '' '' ",
                "{'ClientHost':'192.0.2.1','DownstreamStatus':504,'DownstreamContentSize':7,'Duration':2000000000,'RequestMethod':'GET',"
                        + "'RequestPath':'/a?b','ServiceAddr':'10.0.0.2:80','ServiceName':'p','StartUTC':'2026-03-04T10:00:00Z'}",
                ALB + "0.100 1.700 0.200" + ALB_END,
                ALB + "-1 -1 -1" + ALB_END + " 't' '-' '-' 0 2026-03-04T10:00:00.000000Z 'forward'",
                ENVOY + "timeout - '-' 3 7 2000 - '-' 'x y' 'id' 'h' '10.0.0.2:80' p - - 192.0.2.1:5 - default",
                "{'time_iso8601':'2026-03-04T10:00:02Z','request':'GET /a?b HTTP/1.1','status':'504','request_time':'2.000',"
                        + "'remote_addr':'192.0.2.1','upstream_addr':'10.0.0.2:80','proxy_host':'p','bytes_sent':7}"
            })
    void everyBalancerGivesTheSameRecord(String log) throws IOException {
        assertEquals(
                List.of(new LoggedRequest(
                        START,
                        2_000_000_000,
                        "GET /a",
                        "504",
                        Outcome.FAILED,
                        "",
                        "/a?b",
                        "p",
                        "10.0.0.2:80",
                        log.contains("10.0.0.1:80, ") ? "10.0.0.1:80" : "",
                        RequestKind.SERVED)),
                read(log));
        RequestReader reader = RequestReader.open(
                new ByteArrayInputStream(expanded(log).getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT);
        reader.next();
        assertEquals("192.0.2.1", reader.field("client"));
        assertEquals(7, reader.bytes());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "12:00 stdout F " + ENVOY + "3 7 2000 1500 '-' 'x y' 'id' 'h' '10.0.0.2:80'",
                "12:00 stdout F {'start_time':'2026-03-04T10:00:00Z','duration':2000,'response_flags':'-','response_code':0}",
                "{'code':0,'timestamp':'2026-03-04T10:00:00Z','latency':2000000000,'bytes_in':0,'error':'refused'}",
                "1772618400000000000,500,2000000000,0,2,,,,0,GET,http://a.example/,",
                "1772618400000,2000,home,200,OK,users 1-1,text,false,5,3",
                JMETER + "2026/03/04 10:00:00.000,2000,home,200,'two~lines',false",
                JMETER
                        + "1772618400000,2000,a,500,,false~1772618400000,2000,t,,'Number of samples in transaction : 1',false",
                "ts;latency_s;status~1772618400;2,0;fail",
                "192.0.2.1:5 [04/Mar/2026:10:00:00.000] f p/s 0/0/1/1/2000 200 7 - - SD-- 1/1/0/0/0 0/0 'GET / HTTP/1.1'",
                "{'start_time':'2026-03-04T10:00:00Z','duration':2000,'response_flags':'UC','response_code':200}",
                JMETER
                        + "1772618400000,2000,a,500,,false~1772618400000,900,a-0,302,,true~1772618400900,1100,a-1,500,,false",
                "[{:start 1772618400, :latency_ms 2000~ :status :fail}]",
                "{'start_time':'2026-03-04T10:00:00Z','duration':2000,'response_flags':'-','response_code':200,'grpc_status':14}",
                "metric_name,timestamp,metric_value,status~grpc_req_duration,1772618402,2000,14",
                "{'ts':1772618400,'latency_s':2,'status':'success','status_code':500}",
                "{'ts':1772618400,'response':{'latency_ms':2000,'status':401},'success':true}",
                "{'timestamp':'2026-03-04T10:00:00Z','httpRequest':{'latency':'2s','status':503}}",
                "{'time':1772618400,'duration_s':2,'OriginStatus':200,'DownstreamStatus':504}",
                "{'time':1772618400,'duration_s':2,'CacheResponseStatus':200,'EdgeResponseStatus':504}",
                "{'ts':1772618400,'latency_s':2,'status':'ok','http_code':500}",
                "{'time':1772618399,'req':{'url':'/a'},'msg':'incoming request'}~"
                        + "{'time':1772618400,'res':{'statusCode':500},'responseTime':'2s','msg':'request completed'}",
                "ts,latency_s,status_code,failed~1772618400,2,200,true",
                "ts,latency_s,status_code,error,exception~1772618400,2,200,,boom",
                "ts,latency_s,grpc_status,error~1772618400,2,0,boom",
                "ts,latency_s,success,ok~1772618400,2,true,false",
                "ts,latency_s,grpc_status,success~1772618400,2,OK,false",
                "ts,latency_s,status_code,result~1772618400,2,200,KO",
                "end,latency,ok~2026-03-04 10:00:02,2s,0",
                "[~ {~  'start': 1772618400,~  'took_ms': 2e3,~  'error': {'why': '}'}~ }~]"
            })
    void startDurationAndFailureAreRead(String log) throws IOException {
        assertEquals(
                List.of(List.<Object>of(START, 2_000_000_000L, Outcome.FAILED)),
                read(log).stream()
                        .map(each -> List.<Object>of(each.start(), each.duration(), each.outcome()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"400, true, 0", "400, false, 0", "300, true, 1", "500, false, 1"})
    void transactionWithoutItsSamplesIsCounted(int second, boolean isSampleFirst, int empty) throws IOException {
        String sample = "1772618" + second + "000,20,a,200,,true~";
        String transaction = "1772618400000,20,t,,Number of samples in transaction : 1,false~";
        String log = (JMETER + (isSampleFirst ? sample + transaction : transaction + sample)).replace('~', '\n');
        RequestReader reader =
                RequestReader.open(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT);
        reader.next();
        assertEquals(null, reader.next());
        assertEquals(empty, reader.unreadable());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "! " + JMETER + "1772618400000,20,a,404,,true",
                "success=ok ! start_ms,status,ok~1,404,true",
                "! start_ms,status,grpc_status~1,200,OK",
                "status=grpc_status ! start_ms,grpc_status~1,0",
                "! metric_name,timestamp,metric_value,status~grpc_req_duration,1772618402,20,0",
                "! start_ms,status,http.status_code~1,info,200",
                "! start_ms,status,failed,error,result~1,200,no,None,OK",
                "! start_ms,status,upstream_status~1,200,502"
            })
    void expectedOrHandledErrorIsASuccess(@Nullable String format, String log) throws IOException {
        assertEquals(Outcome.OK, read(expanded(log), format).get(0).outcome());
    }

    @Test
    void fieldOfAFewRowsIsNotTheDurationOfAll() throws IOException {
        String rows = "{'ts':1772618400,'took_ms':7}~".repeat(3) + "{'ts':1772618400,'request_time':0.321}";

        assertEquals(7_000_000, read(rows).get(0).duration());
    }

    @Test
    void messageAboutATimeoutIsARequestWithAnUnknownOutcome() throws IOException {
        String rows =
                "{'ts':1772618400,'took_ms':7,'status':200}~{'ts':1772618400,'url':'/a','msg':'request timed out'}";

        assertEquals(Outcome.UNKNOWN, read(rows).get(1).outcome());
    }

    @Test
    void laterSampleWithANumberIsNotASubSample() throws IOException {
        assertEquals(
                2,
                read(JMETER + "1772618400000,20,a,200,,true~1772618400020,9,a-0,200,,true")
                        .size());
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1 - - [04/Mar/2026:11, 1",
        "http/1: SSL handshake failure, 1",
        "2026/03/04 10:00:00 [notice] 1#1: start worker, 0"
    })
    void skippedLineMayBeARequestUnlessItIsAKnownMessage(String line, int unreadable) throws IOException {
        String log = line + "\n" + COMBINED.replace('\'', '"');
        RequestReader reader =
                RequestReader.open(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT);
        reader.next();
        assertEquals(unreadable, reader.unreadable());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "end=when,duration=spent:us,url=where ! when,spent,where~1772618402,2000000,/a?b",
                "$msec|$host$request_uri|$request_time ! 1772618402.000|a.example/a?b|2.000",
                "$time_local $uri $args $request_time ! 04/Mar/2026:10:00:02 +0000 /a b 2.000",
                "%{end:msec}t %U%q %{ms}T ! 1772618402000 /a?b 2000"
            })
    void givenFormatIsApplied(String format, String log) throws IOException {
        LoggedRequest request = read(expanded(log), format).get(0);

        assertEquals(
                List.<Object>of(START, 2_000_000_000L, "/a?b"),
                List.<Object>of(request.start(), request.duration(), request.key()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"登录", "[01] Login", "GET /a/b", "Вход"})
    void labelsStayAsWritten(String label) throws IOException {
        assertEquals(
                label,
                read(JMETER + "1772618400000,1," + label + ",200,OK,true")
                        .get(0)
                        .label());
    }

    @Test
    void numberWithoutANameIsNotADuration() throws IOException {
        assertEquals(LoggedRequest.UNKNOWN, read(COMBINED + " 0.250").get(0).duration());
    }

    @Test
    void errorLogOfCaddyDoesNotCountARequestTwice() throws IOException {
        String line =
                "{'ts':1772618400.5,'logger':'http.log.access','request':{'uri':'/'},'duration':0.1,'status':502}~";

        assertEquals(1, read(line + line.replace("access", "error")).size());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            value = {
                "! start_ms,latency~1,2 ! 1",
                "! start_ms,latency_ms~1,2~2,fast ! 3",
                "! start_ms,end_ms~1,2~5,3 ! 3",
                "! ts,latency_ms~1772618400,2~1772618400000,2 ! 3",
                "start=ts ! ts,latency_ms~03/04/2026 10:00:00,2 ! 2",
                "! start_ms;latency_ms~1;2,5~2;1.234 ! 3",
                "! start_ms,latency_ms~1,2~latency_ms,start_ms ! 3",
                "! <testResults> ! 1",
                "! timeStamp;elapsed~1772618400000;30.000 ! 2",
                "haproxy ! start_ms,end_ms~1,2 ! 1",
                "duration=x ! start_ms,end_ms~1,2 ! 1",
                "$msec $status ! 1 200 3 ! 1",
                "log_format a $msec|$request_time|$x; log_format b $msec|$x|$request_time; ! 1.0|2.000|3.000 ! 1"
            })
    void ambiguousOrInvalidLogIsRejectedAtItsLine(@Nullable String format, String log, long line) {
        assertEquals(
                line,
                assertThrows(InvalidLineException.class, () -> read(expanded(log), format))
                        .line());
    }

    /** Each request is its milliseconds, its outcome and its kind. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '!',
            quoteCharacter = '`',
            value = {
                "192.0.2.1:5000 [04/Mar/2026:10:00:00.000] web app/s1 0/0/0/40/41 200 51 - - ---- 1/1/0/0/0 0/0 'GET /cut?xx ! 41 OK SERVED",
                "192.0.2.1:5000 [04/Mar/2026:10:00:00.000] db db/s1 1/0/70 212 -- 1/1/0/0/0 0/0"
                        + "~192.0.2.1:5001 [04/Mar/2026:10:00:01.000] db db/s1 1/-1/3 0 SC 1/1/0/0/3 0/0"
                        + "~192.0.2.1:5002 [04/Mar/2026:10:00:02.000] db db/<NOSRV> -1/-1/0 0 SC 1/1/0/0/0 0/0 ! 70 OK SERVED, 3 FAILED SERVED, 0 FAILED REJECTED",
                "2026/03/04 10:00:02.000\tINFO\thttp.log.access.log0\thandled request\t{'request': {'method': 'GET', 'uri': '/a'}, 'duration': 0.25, 'status': 502}"
                        + "~2026/03/04 10:00:03.000\tINFO\ttls\tfinished cleaning\t{'cache': '0x1'} ! 250 FAILED SERVED",
                "{'DownstreamStatus':0,'Duration':9000000000,'RequestPath':'/ws','ServiceAddr':'a','StartUTC':'2026-03-04T10:00:00Z'}"
                        + "~{'level':'error','error':'EOF','time':'2026-03-04T10:00:01Z','message':'Error while peeking first byte'}"
                        + "~{'DownstreamStatus':404,'Duration':1000000,'RequestPath':'/x','StartUTC':'2026-03-04T10:00:02Z'} ! 9000 FAILED CONNECTION, 1 FAILED ANSWERED_BY_PROXY",
                "{'msec':1772618400.1,'request_time':0.000,'upstream_response_time':'-','status':200}"
                        + "~{'msec':1772618400.2,'request_time':0.020,'upstream_response_time':'0.020','status':200} ! 0 OK ANSWERED_BY_PROXY, 20 OK SERVED",
                "timeStamp,elapsed,label,threadName,success~1773136800000,300,a,t1,true~1773136800005,290,b,t2,true"
                        + "~1773136800000,20,a-0,t1,true~1773136800005,20,b-0,t2,true ! 300 OK SERVED, 290 OK SERVED"
            })
    void stockFormatIsRead(String log, String requests) throws IOException {
        assertEquals(
                List.of(requests.split(", ", -1)),
                read(log).stream()
                        .map(each -> each.duration() / 1_000_000 + " " + each.outcome() + " " + each.kind())
                        .toList());
    }

    @Test
    void datesAgreeWithTheJdkForSeed1() {
        RandomStream random = new RandomStream(1);
        TimeParser parser = new TimeParser(null);
        long nanos = START;
        for (int i = 0; i < 5000; i++) {
            nanos += 1_000_000L * random.below(i % 10 == 0 ? 1_000_000_000 : 20_000);
            DateTimeFormatter format = i / 50 % 2 == 0
                    ? DateTimeFormatter.ISO_OFFSET_DATE_TIME
                    : DateTimeFormatter.ofPattern("dd/MMM/uuuu:HH:mm:ss.SSS Z", Locale.ROOT);
            String text = format.format(
                    Instant.ofEpochSecond(0, nanos).atOffset(ZoneOffset.ofTotalSeconds(1800 * (random.below(3) - 1))));
            assertEquals(nanos, parser.parse(text), text);
        }
    }

    private static String expanded(String log) {
        return log.replace('~', '\n').replace('\'', '"');
    }

    private static List<LoggedRequest> read(String log) throws IOException {
        return read(expanded(log), null);
    }

    static List<LoggedRequest> read(String log, @Nullable String format) throws IOException {
        RequestReader reader = RequestReader.open(
                new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), LogOptions.DETECT.withFormat(format));
        List<LoggedRequest> requests = new ArrayList<>();
        for (LoggedRequest request = reader.next(); request != null; request = reader.next()) {
            requests.add(request);
        }
        return requests;
    }
}
