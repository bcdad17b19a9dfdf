package com.example;

import dev.orrery.programs.ProgramClients;
import java.util.List;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/** A client of a Redis server, with the library Jedis. */
public final class RedisClient implements ProgramClients.Calls {
    private static final int TIMEOUT_MILLIS = 1_000;

    private final Jedis jedis;

    /** Connects at the first call. */
    public RedisClient(List<String> servers) {
        jedis = new Jedis(servers.get(0), 6379, TIMEOUT_MILLIS);
    }

    @Override
    public @Nullable Object call(String f, @Nullable Object key, @Nullable Object value) {
        if (f.equals("write")) {
            jedis.set("k" + key, String.valueOf(value));
            return null;
        }
        String found = jedis.get("k" + key);
        return found == null ? null : Long.valueOf(found);
    }
}
