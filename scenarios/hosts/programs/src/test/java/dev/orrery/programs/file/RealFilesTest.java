package dev.orrery.programs.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "unmodified Java applications need Linux")
final class RealFilesTest {
    private static final String HOME = System.getProperty("java.home");

    @Test
    void filesOfTheJdkAreRealWhereverItsDistributionKeepsThem() {
        assertEquals(true, RealFiles.contains(HOME + "/conf/security/java.security"));
        assertEquals(true, RealFiles.contains("/etc/java-25-openjdk/security/java.security"));
    }

    @Test
    void neighboursOfRealFilesAreNot() {
        assertEquals(false, RealFiles.contains(HOME + "-other/file"));
        assertEquals(false, RealFiles.contains(HOME + "/../file"));
        assertEquals(true, RealFiles.contains(HOME + "/../" + HOME.substring(HOME.lastIndexOf('/') + 1) + "/file"));
    }
}
