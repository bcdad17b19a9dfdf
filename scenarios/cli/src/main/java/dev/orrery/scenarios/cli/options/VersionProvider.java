package dev.orrery.scenarios.cli.options;

import dev.orrery.scenarios.version.Version;
import picocli.CommandLine.IVersionProvider;

/** The answer of every command to {@code --version}. */
public final class VersionProvider implements IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"orrery " + Version.current()};
    }
}
