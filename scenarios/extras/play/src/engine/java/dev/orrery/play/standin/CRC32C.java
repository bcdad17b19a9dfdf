package dev.orrery.play.standin;

import java.nio.ByteBuffer;
import java.util.zip.Checksum;

/** Stands for {@link java.util.zip.CRC32C} (RFC 3720). */
public final class CRC32C implements Checksum {
    private static final int[] TABLE = new int[256];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            int value = i;
            for (int bit = 0; bit < 8; bit++) {
                value = (value & 1) == 0 ? value >>> 1 : value >>> 1 ^ 0x82F63B78;
            }
            TABLE[i] = value;
        }
    }

    private int crc = -1;

    @Override
    public void update(int one) {
        crc = crc >>> 8 ^ TABLE[(crc ^ one) & 0xFF];
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        int value = crc;
        for (int i = offset; i < offset + length; i++) {
            value = value >>> 8 ^ TABLE[(value ^ bytes[i]) & 0xFF];
        }
        crc = value;
    }

    @Override
    public void update(byte[] bytes) {
        update(bytes, 0, bytes.length);
    }

    @Override
    public void update(ByteBuffer buffer) {
        while (buffer.hasRemaining()) {
            update(buffer.get());
        }
    }

    @Override
    public long getValue() {
        return ~crc & 0xFFFF_FFFFL;
    }

    @Override
    public void reset() {
        crc = -1;
    }
}
