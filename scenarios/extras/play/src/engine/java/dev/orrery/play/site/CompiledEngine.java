package dev.orrery.play.site;

import com.googlecode.pngtastic.core.processing.zopfli.Options;
import com.googlecode.pngtastic.core.processing.zopfli.Zopfli;
import dev.orrery.scenarios.play.PlayPage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;

/**
 * The simulator in the forms that a page loads.
 *
 * @param module the program as WebAssembly, gzipped and in Base64
 * @param forOldBrowsers a script with the program as JavaScript, for browsers without WebAssembly GC
 */
public record CompiledEngine(String module, String forOldBrowsers) {
    private static final int BLOCK_BYTES = 1 << 17;

    /** Packs the compiler's output. */
    public static CompiledEngine of(byte[] webAssembly, byte[] javaScript) throws IOException {
        return new CompiledEngine(
                compressed(webAssembly),
                "\"use strict\";\n// Orrery's simulator as JavaScript, gzipped: for browsers without WebAssembly GC.\n"
                        + "engine.useScript(\"" + compressed(javaScript) + "\");\n");
    }

    /** Returns TeaVM's runtime and the script of the worker. */
    String workerScripts() {
        return Bundle.text("/org/teavm/backend/wasm/wasm-gc-runtime.min.js") + "\n"
                + Bundle.text("play/page/worker.js");
    }

    String addressForOldBrowsers() {
        return Bundle.address(PlayPage.OLD_BROWSERS, forOldBrowsers);
    }

    /**
     * Returns a content security policy that allows no external content, and only the worker and the scripts beside the page; more sources
     * of scripts can be appended. TeaVM's runtime creates functions from texts, which needs {@code unsafe-eval}; no text of a scenario
     * reaches them.
     */
    static String policy() {
        return "default-src 'none'; img-src 'self' data:; style-src 'unsafe-inline'; worker-src blob:; script-src blob: 'self' 'unsafe-eval'";
    }

    /** Compresses slowly but well, because the engine is compressed once and downloaded often. */
    private static String compressed(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Options oneIteration = new Options(Options.OutputFormat.GZIP, Options.BlockSplitting.FIRST, 1);
        new Zopfli(BLOCK_BYTES).compress(oneIteration, content, bytes);
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
