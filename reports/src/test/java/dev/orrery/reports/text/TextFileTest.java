package dev.orrery.reports.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class TextFileTest {

    @Test
    void textIsReadInTheEncodingsOfUsualEditors() throws CharacterCodingException {
        String text = "name: Größe\n";
        assertEquals(text, TextFile.decode(text.getBytes(StandardCharsets.UTF_8)));
        assertEquals(text, TextFile.decode(("\uFEFF" + text).getBytes(StandardCharsets.UTF_8)));
        assertEquals(text, TextFile.decode(("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE)));
        assertEquals(text, TextFile.decode(text.getBytes(StandardCharsets.UTF_16BE)));
        assertEquals("a\nb", TextFile.decode("a\rb".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void wrongByteIsNamedWithItsLineAndTheCure() {
        byte[] latin = "name: x\nplace: Köln\n".getBytes(StandardCharsets.ISO_8859_1);
        assertEquals(
                "line 2: the byte 0xF6 is not valid UTF-8: save the file as UTF-8",
                assertThrows(CharacterCodingException.class, () -> TextFile.decode(latin))
                        .getMessage());
    }
}
