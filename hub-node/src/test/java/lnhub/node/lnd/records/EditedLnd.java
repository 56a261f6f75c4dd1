package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import lnhub.node.config.Networks;
import lnhub.node.lnd.store.LndDatabase;
import lnhub.node.lnd.store.MemoryBucket;
import lnhub.protocol.units.Bytes;

/** A fixture in memory, for tests that change its records, mostly those of one channel. */
final class EditedLnd {
    final MemoryBucket root;
    final MemoryBucket bucket;
    final LndChannel original;
    private final LndFixture fixture;
    private final String name;

    EditedLnd(Path folder, String name) throws IOException {
        this(LndFixture.AT_REST, folder, name);
    }

    EditedLnd(LndFixture fixture, Path folder, String name) throws IOException {
        this.fixture = fixture;
        this.name = name;
        try (LndDatabase database = fixture.read(folder)) {
            root = MemoryBucket.copyOf(database.channels());
        }
        original = channel();
        bucket = chain().child(Fields.key(original.funding()));
    }

    /** The bucket that holds the channel's. */
    MemoryBucket chain() {
        return root.child("open-chan-bucket").child(Fields.key(original.peer()))
                .child(Networks.REGTEST.chainHash().toBytes());
    }

    LndNode node() throws IOException {
        return LndNode.read(root, LndWallet.UNKNOWN, Optional.empty(), "regtest");
    }

    LndChannel channel() throws IOException {
        return fixture.channel(node(), name);
    }

    /** Replaces {@code length} bytes of a record of the channel. */
    void replace(String key, int offset, int length, String hex) throws IOException {
        String old = bucket.get(key).orElseThrow().toHex();
        bucket.put(key, Bytes.fromHex(old.substring(0, 2 * offset) + hex + old.substring(2 * (offset + length))));
    }

    int length(String key) throws IOException {
        return bucket.get(key).orElseThrow().length();
    }
}
