package dev.orrery.reports.chart;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.orrery.reports.Report;
import dev.orrery.reports.SampleRun;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ChartLibrariesTest {
    @Test
    void missingChartLibraryIsNamed(@TempDir Path folder) throws Exception {
        PlotFiles.pngProblem().ifPresent(Assumptions::abort);
        SampleRun.small().writeTo(folder);
        String classPath = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        try (URLClassLoader others = new URLClassLoader(without("jfreechart", classPath), null)) {
            Class<?> report = others.loadClass(Report.class.getName());
            InvocationTargetException failure = assertThrows(
                    InvocationTargetException.class,
                    () -> report.getMethod("write", Path.class).invoke(null, folder));
            assertTrue(
                    String.valueOf(failure.getCause()).contains("org.jfree:jfreechart"),
                    () -> String.valueOf(failure.getCause()));
        }
    }

    private static URL[] without(String library, String classPath) throws MalformedURLException {
        List<URL> kept = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            if (!entry.contains(library)) {
                kept.add(new File(entry).toURI().toURL());
            }
        }
        return kept.toArray(URL[]::new);
    }
}
