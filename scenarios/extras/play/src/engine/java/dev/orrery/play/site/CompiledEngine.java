package dev.orrery.play.site;

import dev.orrery.scenarios.browser.PlayPage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * The simulator in the forms that a page loads.
 *
 * @param module the program as WebAssembly, gzipped and in Base64
 * @param forOldBrowsers a script with the program as JavaScript, for browsers without WebAssembly GC
 */
public record CompiledEngine(String module, String forOldBrowsers) {
    private static final int BLOCK_BYTES = 16_384;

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

    private static String compressed(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new SmallestGzip(bytes)) {
            // A flush starts a block with its own Huffman code, which suits the changing content of a program.
            for (int at = 0; at < content.length; at += BLOCK_BYTES) {
                out.write(content, at, Math.min(BLOCK_BYTES, content.length - at));
                out.flush();
            }
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /** A stream with the highest compression level, because the engine is compressed once and downloaded often. */
    private static final class SmallestGzip extends GZIPOutputStream {
        SmallestGzip(ByteArrayOutputStream out) throws IOException {
            super(out, /* syncFlush= */ true);
            def.setLevel(Deflater.BEST_COMPRESSION);
        }
    }
}
