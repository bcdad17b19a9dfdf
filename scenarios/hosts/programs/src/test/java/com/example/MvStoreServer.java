package com.example;

import java.io.IOException;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/** The same service as {@link KvServer}, with its data in H2's storage engine. */
final class MvStoreServer {
    private final MVStore store = MVStore.open("values.mv");
    private final MVMap<String, String> values = store.openMap("values");
    private final boolean syncs;

    /**
     * Opens the store.
     *
     * @param syncs whether a write is forced to the disk before it is answered
     */
    MvStoreServer(boolean syncs) {
        this.syncs = syncs;
    }

    void serve(int port) throws IOException {
        LineServer.serve(port, this::answer);
    }

    private String answer(String... words) {
        if (words[0].equals("write")) {
            values.put(words[1], words[2]);
            store.commit();
            if (syncs) {
                store.sync();
            }
            return "ok";
        }
        return values.getOrDefault(words[1], "-");
    }
}
