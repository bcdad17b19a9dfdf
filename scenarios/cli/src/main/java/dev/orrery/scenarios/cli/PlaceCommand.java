package dev.orrery.scenarios.cli;

import dev.orrery.algorithms.hashing.Algorithm;
import dev.orrery.algorithms.hashing.Placement;
import dev.orrery.algorithms.hashing.TableEntry;
import dev.orrery.reports.balance.ChosenPlacement;
import dev.orrery.reports.balance.Replication;
import dev.orrery.reports.input.UnreadableFileException;
import dev.orrery.reports.keys.KeyFields;
import dev.orrery.reports.keys.KeyReader;
import dev.orrery.scenarios.cli.options.KeyOptions;
import dev.orrery.scenarios.cli.options.PlacementOptions;
import dev.orrery.scenarios.cli.output.ConsoleWriter;
import dev.orrery.scenarios.invocation.UsageException;
import dev.orrery.scenarios.output.FolderException;
import dev.orrery.scenarios.placement.KeyPlacementOutput;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code orrery place}: shows the nodes of keys. */
@Command(
        name = "place",
        description = {
            "Shows which node each key maps to under consistent hashing.",
            "",
            "Each output line has a key and its nodes, separated by tabs. For redis, it also has the slot and the"
                    + " hashed part of the key. With --then, each line is a key or replica that moves, with its old and new node. Each line of a key file is one key, unless you specify --field. For"
                    + " a report on a whole file, use orrery balance."
        },
        exitCodeList = {
            " 0:the keys were placed",
            " 2:the algorithm does not support these nodes, or a file cannot be read"
        },
        footer = {
            "%nExamples:%n",
            "  orrery place --nodes a,b,c user:42",
            "  orrery place --algorithm redis --nodes a,b,c \"user:{42}:name\"",
            "  orrery place --algorithm ketama --nodes ketama.servers --keys keys.txt",
            "  orrery place --nodes upstream.conf --keys access.log --field url",
            "  orrery place --algorithm jump --nodes a,b,c,d --hashed 7036915148532262134",
            "  orrery place -n a=2@east,b@east,c@west -r 2 --across-zones user:42",
            "  orrery place --nodes a,b,c --then a,b,c,d --keys keys.txt",
            "  orrery place --algorithm maglev --nodes a,b,c --table"
        })
final class PlaceCommand extends Subcommand {

    @Mixin
    private PlacementOptions options = new PlacementOptions();

    @Mixin
    private KeyOptions keyOptions = new KeyOptions();

    @Option(
            names = "--hashed",
            description = "Treat the keys as precomputed hashes: integers from 0 to 2^64-1, in decimal or with 0x in"
                    + " hexadecimal.")
    private boolean hashed;

    @Option(
            names = "--table",
            description = "Print the algorithm's lookup table. With --then, print the table after the change. Keys"
                    + " are printed only if you specify some.")
    private boolean table;

    @Parameters(
            paramLabel = "KEY",
            arity = "0..*",
            description = "The keys to place. If omitted, keys are read from" + " standard input.")
    private List<String> keys = new ArrayList<>();

    @Override
    protected int execute() throws FolderException, UnreadableFileException {
        keys.forEach(options::checkText);
        ChosenPlacement chosen = options.resolve(/* strict= */ false, /* simulates= */ false);
        chosen.notes().forEach(this::report);
        chosen.warnings().forEach(warning -> report("warning: " + warning));
        Replication replication = keyOptions.replication(chosen);
        check(chosen);
        OutputStream out = new BufferedOutputStream(
                out() instanceof ConsoleWriter console ? console.stream() : System.out, 1 << 16);
        try {
            try {
                if (table) {
                    printTable(Objects.requireNonNullElse(chosen.then(), chosen.placement()), out);
                }
                if (!table || keyOptions.hasFile() || !keys.isEmpty()) {
                    placeKeys(chosen, replication, out);
                }
            } finally {
                // Also prints the keys before an invalid one.
                out.flush();
            }
        } catch (IllegalArgumentException noHash) {
            throw new UsageException(String.valueOf(noHash.getMessage()));

        } catch (IOException failed) {
            throw keyOptions.file().unreadable(failed);
        }
        return ExitCode.OK;
    }

    private void check(ChosenPlacement chosen) {
        if (hashed && chosen.algorithm() instanceof Algorithm builtIn && builtIn.prescribesHash()) {
            throw new UsageException(
                    chosen.algorithm() + " has a fixed hash function, so it does not work with --hashed");
        }
        if (table && chosen.placement().table().isEmpty()) {
            throw new UsageException(chosen.algorithm() + " has no lookup table");
        }
        if (keyOptions.field() != null && !readsFile()) {
            throw new UsageException("--field selects a part of each line in a file; specify the file with --keys");
        }
    }

    private boolean readsFile() {
        return keyOptions.hasFile() || keys.isEmpty();
    }

    private static void printTable(Placement placement, OutputStream out) throws IOException {
        for (TableEntry entry : placement.table()) {
            out.write((entry.place() + "\t" + entry.owner().name() + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    private void placeKeys(ChosenPlacement chosen, Replication replication, OutputStream out) throws IOException {
        try (InputStream file = readsFile() ? keyOptions.prompted().open() : InputStream.nullInputStream()) {
            KeyReader reader = keyOptions.field() == null
                    ? KeyReader.wholeLines(file, "choose the key with --field, or confirm with --field line")
                    : KeyReader.open(file, new KeyFields(keyOptions.field(), KeyFields.NONE, KeyFields.NONE));
            Iterator<String> given =
                    keys.stream().flatMap(key -> Stream.of(key.split("\n", -1))).iterator();
            KeyPlacementOutput.Keys all = () -> {
                if (given.hasNext()) {
                    return given.next().getBytes(StandardCharsets.UTF_8);
                }
                return reader.next() ? reader.key() : null;
            };
            KeyPlacementOutput lines = new KeyPlacementOutput(chosen.placement(), replication, hashed, out);
            String summary = chosen.then() == null ? lines.printNodes(all) : lines.printMoves(all, chosen.then());
            out.flush();
            if (!reader.isPlainList()) {
                report(keyOptions.file().name() + ": " + reader.description());
            }
            reader.warnings()
                    .forEach(warning -> report("warning: " + keyOptions.file().name() + ": " + warning));
            if (chosen.then() != null || keyOptions.hasFile()) {
                report(summary);
            }
        }
    }
}
