package dev.orrery.scenarios.config;

/** A configuration file that cannot be used. The message never quotes the file, which may contain secrets. */
public final class ConfigurationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    ConfigurationException(String message) {
        super(message);
    }
}
