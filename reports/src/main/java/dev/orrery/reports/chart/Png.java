package dev.orrery.reports.chart;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * A PNG encoder for charts. Most of a chart's pixels equal the pixel above them, and this encoder skips those. ImageIO
 * converts every pixel, which takes longer than drawing the chart.
 */
final class Png {
    private static final byte[] SIGNATURE = HexFormat.of().parseHex("89504e470d0a1a0a");

    /** Eight bits for each of three colours, and the default compression and filters without interlacing. */
    private static final byte[] TRUE_COLOUR = {8, 2, 0, 0, 0};

    /** The filter that stores each byte as its difference from the byte above it. */
    private static final byte FILTER_UP = 2;

    /** zlib's best level that does not search inside long runs of equal bytes. */
    private static final int LEVEL = 3;

    private Png() {}

    /** Encodes an image of the type {@link BufferedImage#TYPE_INT_RGB}. */
    static byte[] encode(BufferedImage image) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(SIGNATURE);
        ByteBuffer header = ByteBuffer.allocate(2 * Integer.BYTES + TRUE_COLOUR.length);
        header.putInt(image.getWidth()).putInt(image.getHeight()).put(TRUE_COLOUR);
        writeChunk(file, "IHDR", header.array());
        writeChunk(file, "IDAT", compressedRows(image));
        writeChunk(file, "IEND", new byte[0]);
        return file.toByteArray();
    }

    private static byte[] compressedRows(BufferedImage image) {
        int[] pixels = ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
        int width = image.getWidth();
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        Deflater deflater = new Deflater(LEVEL);
        try (OutputStream out = new DeflaterOutputStream(compressed, deflater)) {
            int[] above = new int[width];
            for (int y = 0; y < image.getHeight(); y++) {
                int[] row = Arrays.copyOfRange(pixels, y * width, (y + 1) * width);
                out.write(differences(row, above));
                above = row;
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        } finally {
            deflater.end();
        }
        return compressed.toByteArray();
    }

    private static byte[] differences(int[] row, int[] above) {
        byte[] bytes = new byte[1 + 3 * row.length];
        bytes[0] = FILTER_UP;
        for (int x = Arrays.mismatch(row, above); x >= 0 && x < row.length; x++) {
            if (row[x] != above[x]) {
                bytes[3 * x + 1] = (byte) ((row[x] >> 16) - (above[x] >> 16));
                bytes[3 * x + 2] = (byte) ((row[x] >> 8) - (above[x] >> 8));
                bytes[3 * x + 3] = (byte) (row[x] - above[x]);
            }
        }
        return bytes;
    }

    private static void writeChunk(ByteArrayOutputStream file, String type, byte[] data) {
        ByteBuffer chunk = ByteBuffer.allocate(3 * Integer.BYTES + data.length);
        chunk.putInt(data.length).put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
        CRC32 checksum = new CRC32();
        checksum.update(chunk.array(), Integer.BYTES, chunk.position() - Integer.BYTES);
        file.writeBytes(chunk.putInt((int) checksum.getValue()).array());
    }
}
