package dev.orrery.algorithms.hashing;

import java.util.Locale;

/**
 * The memcached clients, each with its variant of Ketama. They derive the points of a server in different ways, and round their
 * number differently: of 25 equal servers, each has 160 points with libketama and 156 with libmemcached.
 */
public enum KetamaClient {
    /** The original (Jones, 2007). */
    LIBKETAMA {
        @Override
        int digests(double weight, double total, int servers) {
            return (int) Math.floor((float) (share(weight, total) * (double) DIGESTS * servers));
        }
    },

    /** libmemcached with {@code MEMCACHED_BEHAVIOR_KETAMA_WEIGHTED}, even if all weights are equal. */
    LIBMEMCACHED {
        @Override
        String label(String server) {
            return withoutDefaultPort(server);
        }

        @Override
        int digests(double weight, double total, int servers) {
            return inSinglePrecision(weight, total, servers);
        }
    },

    /** libmemcached with {@code MEMCACHED_BEHAVIOR_KETAMA} only: 100 points per server, each from its own hash. */
    LIBMEMCACHED_UNWEIGHTED {
        @Override
        String label(String server) {
            return withoutDefaultPort(server);
        }

        @Override
        int digests(double weight, double total, int servers) {
            return 100;
        }
    },

    /** spymemcached, which writes a named server as {@code host/ip:port}. Without weights, each server has 160 points. */
    SPYMEMCACHED {
        @Override
        int digests(double weight, double total, int servers) {
            return weight == 1 && total == servers ? DIGESTS : inSinglePrecision(weight, total, servers);
        }
    };

    private static final int DIGESTS = 40;
    private static final String DEFAULT_PORT = ":11211";

    /** Returns the text from which a server's points are derived. */
    String label(String server) {
        return server;
    }

    /** Returns the number of digests from which a server's points are taken. */
    abstract int digests(double weight, double total, int servers);

    private static float share(double weight, double total) {
        return (float) weight / (float) total;
    }

    /** Returns the number of digests with each step rounded to single precision; libketama rounds only the last one. */
    private static int inSinglePrecision(double weight, double total, int servers) {
        return (int) Math.floor(share(weight, total) * DIGESTS * servers);
    }

    private static String withoutDefaultPort(String server) {
        return server.endsWith(DEFAULT_PORT) ? server.substring(0, server.length() - DEFAULT_PORT.length()) : server;
    }

    /** The name on the command line, such as {@code libmemcached-unweighted}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
