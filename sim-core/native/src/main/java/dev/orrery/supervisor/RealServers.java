package dev.orrery.supervisor;

import java.util.ArrayList;
import java.util.List;

/** The Redis and PostgreSQL that are installed on this machine, as programs that other nodes can connect to without a password. */
public final class RealServers {
    private static final int SIGINT = 2;
    private static final String RESOLVE_NAMES = "sentinel resolve-hostnames yes";

    /** Small log segments keep the files that each run copies small. */
    private static final String INITDB = """
            initdb --pgdata=pg --username=postgres --auth=trust --wal-segsize=1 --no-sync --encoding=UTF8 --locale=C
            echo 'host all all all trust' >> pg/pg_hba.conf
            echo 'host replication all all trust' >> pg/pg_hba.conf
            cat >> pg/postgresql.conf <<END
            listen_addresses = '*'
            unix_socket_directories = '/tmp'
            shared_buffers = 16MB
            END
            """;

    private static final String PSQL = """
            pg_ctl start --silent --log=/tmp/log
            psql --quiet --no-psqlrc --set=ON_ERROR_STOP=1 --file="$0" > /dev/null
            pg_ctl stop --silent
            rm "$0"
            """;

    private RealServers() {}

    /**
     * Returns Redis on port 6379.
     *
     * @param configuration lines of {@code redis.conf}, such as {@code appendonly yes} or {@code replicaof r1 6379}
     */
    public static NativeProgram redis(String... configuration) {
        return redisAs("redis-server", configuration);
    }

    /** Returns another executable that is compatible with Redis, such as {@code valkey-server}, as {@link #redis} does. */
    public static NativeProgram redisAs(String executable, String... configuration) {
        return configured(NativeProgram.command(executable, "/data/redis.conf"), configuration);
    }

    /**
     * Returns Redis Sentinel on port 26379.
     *
     * @param configuration lines of its configuration, such as {@code sentinel monitor main r1 6379 2}
     */
    public static NativeProgram sentinel(String... configuration) {
        return sentinelAs("redis-server", configuration);
    }

    /** Returns another executable in Sentinel mode, as {@link #sentinel} does. */
    public static NativeProgram sentinelAs(String executable, String... configuration) {
        List<String> lines = new ArrayList<>(List.of(RESOLVE_NAMES));
        lines.addAll(List.of(configuration));
        return configured(
                NativeProgram.command(executable, "/data/redis.conf", "--sentinel"), lines.toArray(String[]::new));
    }

    /**
     * Returns a copy of {@link #redis} with a Sentinel on the same node. The Sentinel starts and ends with the server.
     *
     * @param configuration lines of the Sentinel's configuration, as for {@link #sentinel}
     */
    public static NativeProgram withSentinel(NativeProgram redis, String... configuration) {
        return redis.startedBy("\"$0\" /data/sentinel.conf --sentinel & exec \"$0\" \"$@\"")
                .file(
                        "sentinel.conf",
                        "protected-mode no\n" + RESOLVE_NAMES + "\n" + String.join("\n", configuration) + "\n");
    }

    private static NativeProgram configured(NativeProgram redis, String... lines) {
        return redis.file("redis.conf", "protected-mode no\n" + String.join("\n", lines) + "\n");
    }

    /**
     * Returns PostgreSQL on port 5432, with an empty database {@code postgres} and the user {@code postgres}.
     *
     * @param settings such as {@code synchronous_commit=off}
     */
    public static NativeProgram postgres(String... settings) {
        List<String> arguments = new ArrayList<>();
        for (String setting : settings) {
            arguments.addAll(List.of("-c", setting.replaceFirst("\\s*=\\s*", "=")));
        }
        return NativeProgram.command("postgres", arguments.toArray(String[]::new))
                .environment("PGDATA", "/data/pg")
                .environment("PGHOST", "/tmp")
                .environment("PGUSER", "postgres")
                // After SIGTERM, PostgreSQL would wait for its clients to disconnect.
                .stopSignal(SIGINT)
                .preparedBy("/bin/sh", "-ec", INITDB);
    }

    /**
     * Returns a copy of {@link #postgres} whose database starts with the result of an SQL script.
     *
     * @param name the script's file name, for error messages
     * @throws IllegalArgumentException if a statement fails
     */
    public static NativeProgram withSql(NativeProgram postgres, String name, String script) {
        return postgres.verbatimFile(name, script).preparedBy("/bin/sh", "-ec", PSQL, name);
    }
}
