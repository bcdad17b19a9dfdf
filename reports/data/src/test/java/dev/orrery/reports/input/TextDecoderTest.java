package dev.orrery.reports.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class TextDecoderTest {

    @Test
    void textIsReadInTheEncodingsOfUsualEditors() throws CharacterCodingException {
        String text = "name: Größe\n";
        assertEquals(text, TextDecoder.decode(text.getBytes(StandardCharsets.UTF_8)));
        assertEquals(text, TextDecoder.decode(("\uFEFF" + text).getBytes(StandardCharsets.UTF_8)));
        assertEquals(text, TextDecoder.decode(("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE)));
        assertEquals(text, TextDecoder.decode(text.getBytes(StandardCharsets.UTF_16BE)));
        assertEquals("a\nb", TextDecoder.decode("a\rb".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void wrongByteIsNamedWithItsLineAndTheCure() {
        byte[] latin = "name: x\nplace: Köln\n".getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(
                "line 2: the byte 0xF6 is not valid UTF-8: save the file as UTF-8",
                assertThrows(CharacterCodingException.class, () -> TextDecoder.decode(latin))
                        .getMessage());
    }
}
