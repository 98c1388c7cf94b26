package dev.tidings.console.browser;

import static java.util.Comparator.comparingInt;

import dev.tidings.fixtures.Checkout;
import java.awt.image.BufferedImage;
import java.awt.image.DataBuffer;
import java.awt.image.IndexColorModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

/** The screenshots in the documentation. They have 256 colours, so that the repository stays small. */
final class GuidePictures {

    private static final Path DIRECTORY = Checkout.file("docs", "operations", "images");
    private static final int TALLEST = 956;

    private GuidePictures() {}

    /** Replaces the picture of a page, if the documentation has one. */
    static void replace(String page, Path screenshot) {
        var target = DIRECTORY.resolve("console-" + page + ".png");
        if (!Files.exists(target)) return;
        try {
            ImageIO.write(reduced(ImageIO.read(screenshot.toFile())), "png", target.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static BufferedImage reduced(BufferedImage image) {
        int width = image.getWidth();
        int height = Math.min(TALLEST, image.getHeight());
        var pixels = image.getRGB(0, 0, width, height, null, 0, width);
        var counts = new HashMap<Integer, Integer>();
        for (int pixel : pixels) counts.merge(pixel, 1, Integer::sum);
        var palette = palette(counts);
        var nearest = new HashMap<Integer, Integer>();
        for (int i = 0; i < pixels.length; i++)
            pixels[i] = nearest.computeIfAbsent(pixels[i], colour -> nearest(palette, colour));
        var model = new IndexColorModel(8, palette.length, palette, 0, false, -1, DataBuffer.TYPE_BYTE);
        var reduced = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_INDEXED, model);
        reduced.getRaster().setPixels(0, 0, width, height, pixels);
        return reduced;
    }

    /** Adds, one by one, the colour whose absence would show most. */
    private static int[] palette(Map<Integer, Integer> counts) {
        int[] colours = counts.keySet().stream().mapToInt(Integer::intValue).toArray();
        long[] errors = IntStream.of(colours)
                .mapToLong(colour -> counts.getOrDefault(colour, 0) * 200_000L)
                .toArray();
        var palette = new int[256];
        for (int next = 0; next < palette.length; next++) {
            int worst = 0;
            for (int i = 0; i < colours.length; i++) if (errors[i] > errors[worst]) worst = i;
            palette[next] = colours[worst];
            for (int i = 0; i < colours.length; i++)
                errors[i] = Math.min(
                        errors[i], (long) counts.getOrDefault(colours[i], 0) * distance(colours[i], palette[next]));
        }
        return palette;
    }

    private static int nearest(int[] palette, int colour) {
        return IntStream.range(0, palette.length)
                .boxed()
                .min(comparingInt(i -> distance(palette[i], colour)))
                .orElseThrow();
    }

    private static int distance(int one, int other) {
        int sum = 0;
        for (int shift = 0; shift < 24; shift += 8) {
            int difference = ((one >> shift) & 255) - ((other >> shift) & 255);
            sum += difference * difference;
        }
        return sum;
    }
}
