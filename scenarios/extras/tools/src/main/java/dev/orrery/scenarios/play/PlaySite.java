package dev.orrery.scenarios.play;

import dev.orrery.scenarios.output.Draft;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.output.OutputKind;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The site of {@code orrery play --out}: articles, a gallery and the workbench. The build of {@link PlayPage} puts it on the class path. */
public final class PlaySite {
    /** The name of the folder with the site's files, beside the page on the class path. */
    public static final String FILES = "public";

    /** The name of the list of these files, beside the page on the class path. */
    public static final String LIST = "public.txt";

    /** The place for the public address of the site. */
    private static final String ADDRESS = "{{address}}";

    private PlaySite() {}

    /**
     * Writes the site. Its first page is {@code index.html}.
     *
     * @param address the address at which it will be published, which previews of links need; null if it is unknown
     */
    public static void write(PlayPage workbench, Path folder, @Nullable URI address) throws FolderException {
        String base = address == null
                ? ""
                : address.toASCIIString().replace("&", "&amp;").replaceFirst("/*$", "/");
        try (Draft draft = Draft.begin(folder, OutputKind.PLAY)) {
            workbench.writeForSite(draft);
            for (String name : text(LIST).lines().toList()) {
                if (name.endsWith(".html")) {
                    draft.write(name, text(FILES + "/" + name).replace(ADDRESS, base));
                } else {
                    draft.writeBytes(name, out -> out.write(bytes(FILES + "/" + name)));
                }
            }
            draft.commit();
        }
    }

    private static String text(String name) {
        return new String(bytes(name), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String name) {
        return Objects.requireNonNull(PlayPage.bytes(name), name);
    }
}
