package dev.orrery.scenarios.spark;

import dev.orrery.scenarios.language.keys.ScenarioReader;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.sweep.PartFile;
import dev.orrery.scenarios.sweep.Sweep;
import java.io.IOException;
import java.io.Serializable;
import java.util.Objects;

/**
 * The input of each task. It consists of texts, since these are the same in every virtual machine.
 *
 * @param scenario the text of the scenario
 * @param whole the whole sweep, as a {@link PartFile} without any run
 */
record SparkTask(String scenario, String whole) implements Serializable {

    /**
     * Runs one part on this thread.
     *
     * @param part the number of the part, from 1
     * @param of the number of parts
     * @return the result, as a {@link PartFile}
     */
    String run(int part, int of) throws IOException, FolderException {
        ScenarioReader.Reading reading = ScenarioReader.read("scenario", scenario);
        // The driver has read the same scenario, so the class path of this worker lacks a system that the driver has.
        Subject subject = Subject.of(
                Objects.requireNonNull(
                        reading.scenario(), () -> "the executors do not understand it: " + reading.problems()),
                scenario);
        return PartFile.text(Sweep.run(
                subject,
                PartFile.read(whole).plan().part(part, of),
                new Sweep.Limits(1, false, Long.MAX_VALUE),
                Sweep.Listener.NONE));
    }
}
