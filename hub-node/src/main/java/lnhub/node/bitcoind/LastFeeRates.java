package lnhub.node.bitcoind;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import lnhub.actors.chain.FeeRates;
import lnhub.ops.access.DataFiles;
import lnhub.ops.access.ImpatientDisk;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The fee rates that bitcoind named last, in a file. After an upgrade or a long stop it has none until it has seen some
 * blocks: for an hour a hub that starts with it would watch nothing and claim nothing.
 */
public final class LastFeeRates {
    private static final Logger LOG = LoggerFactory.getLogger(LastFeeRates.class);
    private static final String MINIMUM = "minimum";

    private final Path file;
    private final ImpatientDisk disk;

    /** @param folder the node's data folder */
    public LastFeeRates(Path folder) {
        this(folder, new ImpatientDisk());
    }

    LastFeeRates(Path folder, ImpatientDisk disk) {
        this.disk = disk;
        this.file = folder.resolve("fee-rates");
    }

    /** In satoshi per 1000 weight units, by the blocks within which a transaction should confirm. */
    public void keep(FeeRates rates) {
        Properties lines = new Properties();
        rates.perKwByTarget().forEach((blocks, perKw) -> lines.setProperty(blocks.toString(), perKw.toString()));
        lines.setProperty(MINIMUM, Integer.toString(rates.minimumPerKw()));
        try {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            lines.store(text, null);
            disk.write(() -> DataFiles.write(file, text.toByteArray(), false));
        } catch (IOException notKept) {
            LOG.warn("the fee rates could not be written down, a later start may have to wait for some: {}",
                    notKept.toString());
        }
    }

    /** Empty when there are none, or none that can be read: then bitcoind is waited for. */
    public Optional<FeeRates> read() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties lines = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            lines.load(in);
            int minimum = Integer.parseInt(String.valueOf(lines.remove(MINIMUM)));
            NavigableMap<Integer, Integer> byTarget = new TreeMap<>();
            lines.stringPropertyNames().forEach(blocks -> byTarget.put(Integer.valueOf(blocks),
                    Integer.valueOf(lines.getProperty(blocks))));
            return Optional.of(new FeeRates(byTarget, minimum));
        } catch (IOException | IllegalArgumentException unreadable) {
            LOG.warn("{} is of no use: {}", file, unreadable.toString());
            return Optional.empty();
        }
    }
}
