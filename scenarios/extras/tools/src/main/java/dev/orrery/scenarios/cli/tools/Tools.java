package dev.orrery.scenarios.cli.tools;

import dev.orrery.reports.export.Window;
import dev.orrery.scenarios.cli.CommandProvider;
import dev.orrery.scenarios.cli.options.Converters;
import java.util.List;
import picocli.CommandLine;

/** The commands that the three main uses do not need. */
public final class Tools implements CommandProvider {
    @Override
    public List<Class<?>> commands() {
        return List.of(
                AssessCommand.class,
                DiffCommand.class,
                CheckCommand.class,
                ExportCommand.class,
                PlayCommand.class,
                MaelstromCommand.class,
                MutantsCommand.class,
                BenchCommand.class);
    }

    @Override
    public void configure(CommandLine orrery) {
        HistoryCommandHelp.addTo(orrery);
        orrery.registerConverter(Window.Place.class, text -> Converters.parse(text, Window.Place::parse));
    }
}
