package dev.orrery.reports.chart;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.orrery.sim.random.RandomStream;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PngTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void theJdkDecodesTheSamePixels(int seed) throws IOException {
        RandomStream random = new RandomStream(seed);
        BufferedImage image = new BufferedImage(seed * seed, 40, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                boolean changes = y == 0 || random.below(2 * seed) == 0;
                image.setRGB(x, y, changes ? (int) random.next() : image.getRGB(x, y - 1));
            }
        }

        assertArrayEquals(pixels(image), pixels(ImageIO.read(new ByteArrayInputStream(Png.encode(image)))));
    }

    private static int[] pixels(BufferedImage image) {
        return image.getRGB(0, 0, image.getWidth(), image.getHeight(), null, 0, image.getWidth());
    }
}
