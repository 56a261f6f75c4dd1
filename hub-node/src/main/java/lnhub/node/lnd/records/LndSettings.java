package lnhub.node.lnd.records;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells the settings of lnd.conf that the hub has nothing for. ops/guide/from-lnd.md maps the others. */
final class LndSettings {
    private static final Pattern CARRIED_OVER = Pattern.compile(String.join("|",
            "lnddir|datadir|alias|color|listen|rpclisten|restlisten|externalip|tlsextra(domain|ip)|debuglevel",
            "m(in|ax)chansize|default-remote-max-htlcs|dust-threshold|requireinterceptor|rejecthtlc",
            "bitcoin\\.(active|node|mainnet|testnet4?|signet|regtest|basefee|feerate|timelockdelta|minhtlc(out)?)",
            "bitcoin\\.default(chanconfs|remotedelay)|bitcoind\\.(rpc(host|cookie|user|pass)|zmqpubraw(block|tx))",
            "db\\.(backend|postgres\\.dsn|use-native-sql)|wtclient\\.(active|sweep-fee-rate|max-updates)",
            "tor\\.(active|socks)|wallet-unlock-password-file|prometheus\\.(enable|listen)",
            "accept-keysend|protocol\\.(wumbo-channels|option-scid-alias|zero-conf)"));

    private LndSettings() {
    }

    /** Names only: a value may be a password. */
    static List<String> withoutEquivalent(Set<String> names) {
        return names.stream().filter(CARRIED_OVER.asMatchPredicate().negate()).sorted().toList();
    }
}
