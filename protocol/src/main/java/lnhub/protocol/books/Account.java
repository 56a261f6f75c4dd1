package lnhub.protocol.books;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * An account of the books.
 *
 * @param id a channel's reference of 32 bytes, or a shorter name in ASCII. It is stored
 */
public record Account(Bytes id) {
    public static final Account WALLET = named("wallet");
    /** Everybody else: payers, payees, and other wallets. */
    public static final Account OUTSIDE = named("outside");
    public static final Account INCOME = named("income");
    public static final Account EXPENSES = named("expenses");
    /** Where funds come from that an earlier release has not recorded. */
    public static final Account OPENING_BALANCE = named("opening_balance");
    /** The wallet and all channels together. It has sums, and no entries. */
    public static final Account NODE = named("node");

    private static Account named(String name) {
        return new Account(Bytes.wrap(name.getBytes(StandardCharsets.US_ASCII)));
    }

    public static Account of(ChannelRef channel) {
        return new Account(Bytes.wrap(channel.value().unsafeArray()));
    }

    public Optional<ChannelRef> channel() {
        return id.length() == Bytes32.SIZE ? Optional.of(new ChannelRef(Bytes32.wrap(id.unsafeArray())))
                : Optional.empty();
    }

    /** Whether it holds funds of the node. */
    public boolean isAsset() {
        return id.length() == Bytes32.SIZE || equals(WALLET);
    }

    @Override
    public String toString() {
        return channel().map(ChannelRef::toHex).orElseGet(() -> new String(id.toArray(), StandardCharsets.US_ASCII));
    }
}
