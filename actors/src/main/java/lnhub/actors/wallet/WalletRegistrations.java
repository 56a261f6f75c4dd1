package lnhub.actors.wallet;

import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepRequest;

/** 720 to 749, 840 to 846, 960 to 966 and others: what the owner of the wallet and those who ask it tell each other. */
public final class WalletRegistrations {
    private WalletRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.with(WalletRegistrations::requests).with(WalletRegistrations::answers)
                .with(WalletRegistrations::values).with(WalletRegistrations::leases).with(WalletRegistrations::sweeps)
                .with(WalletRegistrations::tools);
    }

    private static void tools(KryoRegistry.Builder table) {
        int version = Capability.WALLET_TOOLS.clusterVersion();
        table.register(1081, WalletRequest.Remove.class, 1).since(version, WalletRequest.Remove.class);
        table.register(1082, WalletRequest.SignMessage.class, 1).since(version, WalletRequest.SignMessage.class);
        table.register(1083, WalletRequest.GetRecovery.class, 1).since(version, WalletRequest.GetRecovery.class);
        table.register(1084, WalletAnswer.Recovering.class, 1).since(version, WalletAnswer.Recovering.class);
        table.register(1085, Wallet.Recovery.class, 1).since(version, Wallet.Recovery.class);
    }

    /** 729, 731, 741, 912 and 940 are retired. */
    private static void sweeps(KryoRegistry.Builder table) {
        table.register(960, WalletRequest.Sweep.class, 1);
        table.register(961, WalletAnswer.Orders.class, 1);
        table.message(962, ChannelSweeps.class, 2);
        table.register(963, ChannelSweeps.Attempt.class, 1);
        table.register(964, SweepRequest.class, 1);
        table.register(965, SweepRequest.Parent.class, 1);
        table.register(966, Estimates.class, 1);
    }

    private static void requests(KryoRegistry.Builder table) {
        table.register(720, OwnerMessage.Find.class, 1);
        table.register(721, OwnerMessage.Ask.class, 1);
        table.message(722, WalletRequest.NewAddress.class, 2);
        table.register(1080, WalletRequest.NewTaprootAddress.class, 1);
        table.register(723, WalletRequest.GetBalance.class, 1);
        table.register(724, WalletRequest.GetCoins.class, 1);
        table.register(725, WalletRequest.Fund.class, 1);
        table.register(726, WalletRequest.Release.class, 1);
        table.register(727, WalletRequest.GetUnseen.class, 1);
        table.message(728, WalletRequest.Send.class, 2);
        table.message(730, WalletRequest.SignFeeInputs.class, 2);
        table.register(857, WalletRequest.GetSent.class, 1);
        table.register(893, WalletRequest.FundFrom.class, 1);
        table.register(894, WalletRequest.SendFrom.class, 1);
        table.register(911, WalletRequest.Adopt.class, 1);
    }

    private static void answers(KryoRegistry.Builder table) {
        table.register(732, AskerMessage.Owner.class, 1);
        table.register(733, AskerMessage.Reply.class, 1);
        table.register(734, WalletAnswer.Done.class, 1);
        table.register(735, WalletAnswer.Address.class, 1);
        table.register(736, WalletAnswer.Amounts.class, 1);
        table.register(737, WalletAnswer.Signed.class, 1);
        table.register(738, WalletAnswer.Made.class, 1);
        table.register(739, WalletAnswer.Coins.class, 1);
        table.register(740, WalletAnswer.Transactions.class, 1);
        table.register(742, WalletAnswer.NotEnough.class, 1);
        table.register(743, WalletAnswer.ChainFailed.class, 1);
        table.register(744, WalletAnswer.Failed.class, 1);
    }

    private static void leases(KryoRegistry.Builder table) {
        table.register(840, WalletRequest.Lease.class, 1);
        table.register(841, WalletRequest.EndLease.class, 1);
        table.register(842, WalletRequest.GetLeases.class, 1);
        table.register(843, WalletRequest.Keep.class, 1);
        table.register(910, WalletRequest.Pay.class, 1);
        table.register(844, WalletAnswer.NotFree.class, 1);
        table.register(845, WalletAnswer.Leases.class, 1);
        table.register(846, Wallet.Lease.class, 1);
    }

    private static void values(KryoRegistry.Builder table) {
        table.register(745, Wallet.Balance.class, 1);
        table.register(746, Wallet.Coin.class, 1);
        table.register(747, Unspent.class, 1);
        table.register(748, Wallet.FundedTransaction.class, 1);
        table.enumeration(749, ChainException.Kind.class, kind -> switch (kind) {
            case UNREACHABLE -> 1;
            case BUSY -> 2;
            case UNAUTHORIZED -> 3;
            case WRONG_CHAIN -> 4;
            case UNKNOWN_BLOCK -> 5;
            case REFUSED -> 6;
        });
    }
}
