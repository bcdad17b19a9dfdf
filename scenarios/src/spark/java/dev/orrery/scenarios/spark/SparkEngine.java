package dev.orrery.scenarios.spark;

import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.run.Subject;
import dev.orrery.scenarios.sweep.Merge;
import dev.orrery.scenarios.sweep.Part;
import dev.orrery.scenarios.sweep.PartFile;
import dev.orrery.scenarios.sweep.SweepEngine;
import dev.orrery.scenarios.sweep.SweepPlan;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkException;
import org.apache.spark.api.java.JavaSparkContext;
import org.jspecify.annotations.Nullable;

/** Runs the parts of a sweep as the tasks of one Spark job. */
public final class SparkEngine implements SweepEngine {
    /** The default master: this machine, with all cores. */
    private static final String HERE = "local[*]";

    @Override
    public String name() {
        return "spark";
    }

    @Override
    public Part run(Subject subject, SweepPlan plan, @Nullable String master, long seedsATask) {
        SparkConf conf = new SparkConf().setAppName("orrery sweep " + plan.scenario());
        if (master != null) {
            conf.setMaster(master);
        } else {
            conf.setIfMissing("spark.master", HERE);
        }
        int tasks = (int) Math.min(MAX_TASKS, (plan.seeds().count() - 1) / seedsATask + 1);
        SparkTask task = new SparkTask(subject.text(), PartFile.text(Part.begin(plan)));
        try {
            return Merge.of(
                    collect(conf, task, tasks).stream().map(PartFile::read).toList());
        } catch (UsageException lost) {
            throw new IllegalStateException("Spark has lost a part of the sweep", lost);
        } catch (SparkException stopped) {
            // The other lines are the stack trace of a task, which Spark has already logged.
            String reason =
                    String.valueOf(stopped.getMessage()).lines().findFirst().orElse("");
            throw new UsageException("Spark did not finish the sweep: " + reason, stopped);
        }
    }

    /** Runs the job. Spark is written in Scala, so its methods do not declare their exception. */
    private static List<String> collect(SparkConf conf, SparkTask task, int tasks) throws SparkException {
        List<Integer> numbers = IntStream.rangeClosed(1, tasks).boxed().toList();
        try (JavaSparkContext spark = new JavaSparkContext(conf)) {
            return spark.parallelize(numbers, tasks)
                    .map(number -> task.run(number, tasks))
                    .collect();
        }
    }
}
