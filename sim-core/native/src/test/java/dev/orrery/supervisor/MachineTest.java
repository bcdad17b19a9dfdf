package dev.orrery.supervisor;

import static dev.orrery.supervisor.Machines.bash;
import static dev.orrery.supervisor.Machines.output;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What a program learns about its machine. All runs have seed 0. */
final class MachineTest extends BothConfinements {
    private static List<String> python(String script) {
        return output(Machines.command(
                "/usr/bin/python3", "-Suc", "import os, resource, time\n" + script + "\ntime.sleep(10000)"));
    }

    @Test
    void kernelFilesDescribeTheSimulatedMachine() {
        assertEquals(
                List.of("0", "MemTotal: 4194304 kB", "1"),
                output(
                        bash(
                                "cat /sys/devices/system/cpu/possible; echo $(head -1 /proc/meminfo); grep -c ^processor /proc/cpuinfo")));
    }

    @Test
    void eachProcessHasItsOwnKernelFiles() {
        assertEquals(
                List.of("3 (cut) R 2", "2 (bash) R 1"), output(bash("cut -d' ' -f1-4 /proc/self/stat /proc/$$/stat")));
    }

    @Test
    void processListsItsDescriptors() {
        assertEquals(List.of("0 1 2 7"), output(bash("exec 7> f; ls /proc/$$/fd > list; xargs < list")));
    }

    @Test
    void missingKernelFileIsLogged() {
        assertEquals(
                List.of("orrery: /proc/net/tcp is not simulated, so the call fails"),
                output(bash("cat /proc/net/tcp 2> /dev/null")));
    }

    @Test
    void standardOutputHasAStatus() {
        assertEquals(List.of("fifo"), output(bash("stat -Lc %F /dev/stdout")));
    }

    @Test
    void pathOfADescriptorOpensItsFileAgain() {
        assertEquals(List.of("text"), output(bash("exec 5> f; echo text >&5; cat /dev/fd/5")));
    }

    @Test
    void processFindsItsExecutableAfterAnotherHasStarted() {
        assertEquals(List.of("True", "again"), python("""
                os.system('true')
                print(os.readlink('/proc/self/exe') == os.path.realpath('/usr/bin/python3'))
                os.system('readlink /proc/self/exe > /dev/null')
                os.spawnl(os.P_WAIT, '/proc/self/exe', '/usr/bin/python3', '-Sc', 'print("again")')"""));
    }

    @Test
    void descriptorIsALinkToItsFile() {
        assertEquals(List.of("/data/f"), output(bash("readlink /proc/self/fd/5 5> f")));
    }

    @Test
    void sleepingTakesNoCpuTime() {
        assertEquals(List.of("0.0"), python("time.sleep(5); print(round(time.process_time(), 2))"));
    }

    @Test
    void nodeListsItsNetworkAddress() {
        assertEquals(List.of("198.18.0.1"), output(bash("echo $(hostname -I)")));
    }

    @Test
    void randomBytesAreNotCutShort() {
        assertEquals(
                List.of("65536 65536"),
                python("print(len(os.getrandom(65536)), len(os.read(os.open('/dev/urandom', 0), 65536)))"));
    }

    @Test
    void programCanUseItsLimitOnOpenFiles() {
        String warning = String.valueOf(NativeProgram.warning());
        assumeFalse(warning.contains("open files"), warning);
        assertEquals(
                List.of("16384 16383"),
                python("print(resource.getrlimit(resource.RLIMIT_NOFILE)[0], os.dup2(1, 16383))"));
    }

    @Test
    void lowerLimitOnOpenFilesApplies() {
        assertEquals(List.of("24"), python("""
                resource.setrlimit(resource.RLIMIT_NOFILE, (20, 20))
                try:
                    for _ in range(20): os.dup(1)
                except OSError as error:
                    os.close(19)
                    print(error.errno)"""));
    }
}
