package lnhub.node.seed;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lnhub.ops.access.DataFiles;
import lnhub.protocol.crypto.LndRootKey;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.crypto.SealedBytes;
import lnhub.protocol.units.Bytes;

/**
 * What {@code lnd-root-key.txt} holds in the data folder of a node that came from lnd. The first line is the root key
 * in hexadecimal, sealed under a secret of the hub's seed: so it is protected as the seed is, and has no passphrase of
 * its own. The second line is plain.
 *
 * @param usedAddresses the most addresses that lnd's wallet had used on one branch; 0 if that is unknown
 */
public record LndKeyFile(LndRootKey rootKey, int usedAddresses) {
    public static final String NAME = "lnd-root-key.txt";
    private static final String PURPOSE = "lnd root key";
    private static final Pattern LINES = Pattern.compile("\\s*((?:\\p{XDigit}{2}){112})\\s+(\\d{1,9})\\s*");
    private static final int MAX_ADDRESSES = 999_999_999;

    public LndKeyFile {
        if (usedAddresses < 0 || usedAddresses > MAX_ADDRESSES) {
            throw new IllegalArgumentException("lnd cannot have used " + usedAddresses + " addresses");
        }
    }

    /**
     * @return empty only if the file surely does not exist: a disk with errors, or a dead link, does not show it
     * @throws IOException also when it is damaged, or was written with another seed
     */
    public static Optional<LndKeyFile> read(Path folder, NodeSeed seed) throws IOException {
        Path file = folder.resolve(NAME);
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        String remedy = "move it away, and write it again with \"hub import-lnd key\"";
        Matcher lines = LINES.matcher(SeedText.decode(file.toString(), Files.readAllBytes(file)));
        if (!lines.matches()) {
            throw new IOException(file + " is damaged: " + remedy);
        }
        Bytes key = SealedBytes.open(seed.secret(PURPOSE), Bytes.fromHex(lines.group(1))).orElseThrow(() ->
                new IOException(file + " was written with another " + SeedFile.NAME + ", or is damaged: if the seed"
                        + " is this node's, " + remedy));
        return Optional.of(new LndKeyFile(LndRootKey.decode(key), Integer.parseInt(lines.group(2))));
    }

    /** For the owner alone. A crash leaves the file as it was, or whole. It replaces whatever is there. */
    public void write(Path folder, NodeSeed seed) throws IOException {
        String text = SealedBytes.seal(seed.secret(PURPOSE), rootKey.encode()).toHex() + "\n" + usedAddresses + "\n";
        DataFiles.write(folder.resolve(NAME), text.getBytes(StandardCharsets.US_ASCII), true);
    }
}
