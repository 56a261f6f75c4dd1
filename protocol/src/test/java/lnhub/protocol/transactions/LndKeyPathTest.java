package lnhub.protocol.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.LndKeyPath.Shachain;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LndKeyPathTest {
    private static final PublicKey PEER = PrivateKey.wrap(Hashes.sha256(new byte[1]).toArray()).publicKey();

    /** These bytes are in journals and backups. */
    @ParameterizedTest
    @CsvSource({
        "0,        PRIVATE_KEY,           ,                     000000 000001 000002 000003 000004 000005 00000000 00",
        "70000,    ECDH_WITH_FUNDING_KEY, 16000000x0x0,         011170 011171 011172 011173 011174 011175 00000001 01",
        "16777210, ECDH_WITH_FUNDING_KEY, 16000000x65535x65534, fffffa fffffb fffffc fffffd fffffe ffffff ffffffff 01"})
    void theRefHoldsThePath(int first, Shachain shachain, String alias, String bytes) {
        LndKeyPath path = path(first, shachain, alias);
        ChannelRef ref = path.ref(PEER);

        assertThat(ref.toHex()).isEqualTo(bytes.replace(" ", "") + "66726f6d6c6e64" + PEER.toHex().substring(62));
        assertThat(LndKeyPath.of(ref)).contains(path);
        assertThat(ChannelParams.aliasOf(ref).toString().equals(alias)).isEqualTo(alias != null);
    }

    @ParameterizedTest
    @CsvSource({"-1,", "16777211,", "0, 700000x1x0", "0, 15999999x16777215x65535", "0, 16000000x65535x65535"})
    void whatDoesNotFitIsRefused(int first, String alias) {
        assertThatIllegalArgumentException().isThrownBy(() -> path(first, Shachain.PRIVATE_KEY, alias));
    }

    @Test
    void aRandomRefHasNone() {
        assertThat(LndKeyPath.of(ChannelRef.with(PEER.toArray(), Hashes.sha256(new byte[2])))).isEmpty();
    }

    private static LndKeyPath path(int first, Shachain shachain, String alias) {
        return new LndKeyPath(first, first + 1, first + 2, first + 3, first + 4, first + 5, shachain,
                Optional.ofNullable(alias).map(ShortChannelId::parse));
    }
}
