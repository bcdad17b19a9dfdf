package dev.orrery.scenarios.run.advise;

import dev.orrery.scenarios.result.FaultWarning;
import dev.orrery.scenarios.run.judge.JudgedRun;
import dev.orrery.scenarios.run.play.Course;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The course of a run that gives its own advice about its programs. */
public interface Adviser extends Course {
    /** Returns the warnings, which follow the warnings that any run can get. */
    List<FaultWarning> warnings(JudgedRun judged);

    /** Returns the {@link Advice#programNotice}. */
    @Nullable
    String programNotice(JudgedRun judged);
}
