package dev.orrery.scenarios.samples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.input.LatencyUnit;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PingMatrixTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                ",ireland,virginia\nireland,0,68.5\nvirginia,68.5,0",
                "from/to,Ireland,Virginia\r\nIreland,-,68\r\nVirginia,69,-\r\n",
                "ireland,virginia\nireland,0,68.5\nvirginia,68.5,0",
                "# From/to,ireland,virginia\nireland,0,68.5\nvirginia,68.5,0",
                ";ireland;virginia\nireland;0;68,5\nvirginia;68,5;0",
                "\tireland\tvirginia\nireland\t0.4ms\t68.5ms\nvirginia\t68500 us\tn/a",
                ",ireland,virginia\nireland\nvirginia,68.5",
                "Pings over 30 s,,\n\n,ireland,virginia\nireland,,68.5\nvirginia,,",
                "# one ping per second, in microseconds\n,ireland,virginia\nireland,,68500",
                "| RTT (ms) | Ireland | Virginia |\n|---|:-:|:-:|\n| **Ireland** | | 68.5 |",
                "from,to,rtt_us\nireland,virginia,68500",
                "time,source,target,loss,latency\n1,ireland,virginia,0,68\n2,ireland,virginia,0,69",
                "ireland virginia 68.5"
            })
    void everyLayoutGivesTheSameTime(String text) throws MeasurementException {
        PingMatrix matrix = PingMatrix.parse(text, null, null);

        assertEquals(OptionalLong.of(68_500_000), matrix.between("virginia", "ireland"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", textBlock = """
                    ,a,b/a,0,68,5 => line 2: this row has 4 cells instead of 3
                    ,a,b/a,0,slow/b,1,0 => line 2: 'slow' in column 3 is not a ping time
                    ,a,b/a,0,-3/b,1,0 => line 2: '-3' in column 3 is not a ping time
                    ,a,b/a,0,1/a,0,2 => line 3: the zone 'a' has a second row
                    ;a;b/a;0,5;1.234 => line 2: '1.234' in column 3 may have a thousands separator
                    0,68/68,0 => line 1: the zones are missing
                    from,to,min,max/a,b,1,2 => line 1: cannot determine which column contains the times
                    ,a,b,c/a,0,1,2/b,3 => line 3: this row has 2 cells, but the header has 4
                    just words => found no ping times
                    """)
    void ambiguousOrBrokenTablesAreRejected(String lines, String error) {
        String message = Objects.requireNonNull(assertThrows(
                        MeasurementException.class, () -> PingMatrix.parse(lines.replace('/', '\n'), null, null))
                .getMessage());

        assertTrue(message.startsWith(error), message);
    }

    @Test
    void zonesAreFoundByCityOrRegionCode() throws MeasurementException {
        String label = "SA East (São Paulo) sa-east-1";
        PingMatrix matrix = PingMatrix.parse("from,to,rtt\n" + label + ",East US 2,120", null, null);

        assertEquals(label, matrix.find("sao-paulo"));
        assertEquals(label, matrix.find("sa-east-1"));
        assertEquals("East US 2", matrix.find("eastus2"));
        assertNull(matrix.find("east-us"));
    }

    @Test
    void assumedUnitIsReported() throws MeasurementException {
        assertEquals("ms (assumed)", PingMatrix.parse("a,b,5", null, null).unit());
        assertEquals("us", PingMatrix.parse("a,b,5", LatencyUnit.US, null).unit());
    }
}
