package lnhub.ops.command;

import com.google.protobuf.ByteString;
import lnhub.ops.lnrpc.GetRecoveryInfoRequest;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.ListUnspentRequest;
import lnhub.ops.walletrpc.EstimateFeeRequest;
import lnhub.ops.walletrpc.GetTransactionRequest;
import lnhub.ops.walletrpc.ListAccountsRequest;
import lnhub.ops.walletrpc.ListAddressesRequest;
import lnhub.ops.walletrpc.ListSweepsRequest;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.RequiredReserveRequest;
import lnhub.ops.walletrpc.SignMessageWithAddrRequest;
import lnhub.ops.walletrpc.VerifyMessageWithAddrRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The node's money on chain. */
final class WalletVerbs {
    private WalletVerbs() {
    }

    @Command(name = "listunspent", description = "List the wallet's coins that are free.")
    static final class ListUnspent extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "MIN-CONFS", description = "confirmations at least")
        private Integer least;
        @Parameters(arity = "0..1", index = "1", paramLabel = "MAX-CONFS", description = "confirmations at most")
        private Integer most;
        @Option(names = "--min_confs", description = "confirmations at least")
        private int leastFlag;
        @Option(names = "--max_confs", description = "confirmations at most")
        private int mostFlag = Integer.MAX_VALUE;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().listUnspent(ListUnspentRequest.newBuilder()
                    .setMinConfs(least == null ? leastFlag : least).setMaxConfs(most == null ? mostFlag : most)
                    .build()));
        }
    }

    @Command(name = "listchaintxns", description = "List the wallet's transactions, the latest first.")
    static final class ListChainTxns extends Verb {
        @Option(names = "--start_height", description = "of the first block")
        private int start;
        @Option(names = "--end_height", description = "of the last block; -1 (default): with what is in none yet")
        private int end = -1;
        @Option(names = "--index_offset", description = "how many to skip, counted from the oldest")
        private int offset;
        @Option(names = "--max_transactions", description = "how many at most (default: all, or the latest 10000)")
        private int most;
        @Option(names = "--reverse", description = "the oldest first")
        private boolean reverse;

        @Override
        int ask(NodeClient node) {
            return print(node.lightning().getTransactions(GetTransactionsRequest.newBuilder().setStartHeight(start)
                    .setEndHeight(end).setIndexOffset(offset).setMaxTransactions(most).setReverse(reverse).build()));
        }
    }

    /** As lncli has them, below one verb. */
    @Command(name = "wallet", description = "More about the wallet.", subcommands = {EstimateFeeRate.class,
        PendingSweeps.class, ListSweeps.class, Accounts.class, TransactionVerbs.PublishTx.class,
        TransactionVerbs.LabelTx.class, TransactionVerbs.BumpFee.class, TransactionVerbs.BumpForceCloseFee.class,
        LeaseVerbs.LeaseOutput.class, LeaseVerbs.ReleaseOutput.class, LeaseVerbs.ListLeases.class,
        PsbtVerbs.Psbt.class, Addresses.class, GetTx.class, Consolidate.class, TransactionVerbs.RemoveTx.class,
        RequiredReserve.class})
    static final class Wallet {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    @Command(name = "addresses", description = "List the wallet's addresses, with their balances.",
        subcommands = {SignMessage.class, VerifyMessage.class})
    static final class Addresses extends Verb {
        @Parameters(arity = "0..1", paramLabel = "list", description = "as in lncli; may be left out")
        private String word = "list";

        @Override
        int ask(NodeClient node) {
            if (!word.equals("list")) {
                throw wrong("addresses takes list, signmessage or verifymessage, got " + word);
            }
            return print(node.walletKit().listAddresses(ListAddressesRequest.getDefaultInstance()));
        }
    }

    @Command(name = "signmessage", description = "Sign a message with the key of an address.")
    static final class SignMessage extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "ADDRESS")
        private String address;
        @Parameters(arity = "0..1", index = "1", paramLabel = "MSG", converter = Arguments.Verbatim.class)
        private String message;
        @Option(names = "--address")
        private String addressFlag;
        @Option(names = "--msg", converter = Arguments.Verbatim.class)
        private String messageFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().signMessageWithAddr(SignMessageWithAddrRequest.newBuilder()
                    .setAddr(either(address, addressFlag, "ADDRESS"))
                    .setMsg(ByteString.copyFromUtf8(either(message, messageFlag, "MSG"))).build()));
        }
    }

    @Command(name = "verifymessage", description = "Check that the key of an address has signed a message.")
    static final class VerifyMessage extends Verb {
        @Parameters(arity = "0..1", index = "0", paramLabel = "ADDRESS")
        private String address;
        @Parameters(arity = "0..1", index = "1", paramLabel = "SIG", description = "in base 64")
        private String signature;
        @Parameters(arity = "0..1", index = "2", paramLabel = "MSG", converter = Arguments.Verbatim.class)
        private String message;
        @Option(names = "--address")
        private String addressFlag;
        @Option(names = "--sig")
        private String signatureFlag;
        @Option(names = "--msg", converter = Arguments.Verbatim.class)
        private String messageFlag;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().verifyMessageWithAddr(VerifyMessageWithAddrRequest.newBuilder()
                    .setAddr(either(address, addressFlag, "ADDRESS"))
                    .setSignature(either(signature, signatureFlag, "SIG"))
                    .setMsg(ByteString.copyFromUtf8(either(message, messageFlag, "MSG"))).build()));
        }
    }

    @Command(name = "requiredreserve", description = "Show the anchor reserve.")
    static final class RequiredReserve extends Verb {
        @Option(names = "--additional_channels", description = "as if there were so many more")
        private int more;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().requiredReserve(
                    RequiredReserveRequest.newBuilder().setAdditionalPublicChannels(more).build()));
        }
    }

    @Command(name = "getrecoveryinfo", description = "Show how far a restored wallet has scanned the chain.")
    static final class GetRecoveryInfo extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.lightning().getRecoveryInfo(GetRecoveryInfoRequest.getDefaultInstance()));
        }
    }

    @Command(name = "gettx", description = "Show a transaction of the wallet.")
    static final class GetTx extends Verb {
        @Parameters(paramLabel = "TXID")
        private String txid;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().getTransaction(GetTransactionRequest.newBuilder().setTxid(txid).build()));
        }
    }

    @Command(name = "estimatefeerate", description = "Estimate the fee rate of a transaction that shall confirm soon.")
    static final class EstimateFeeRate extends Verb {
        @Parameters(arity = "0..1", paramLabel = "CONF_TARGET", description = "within so many blocks")
        private String target;
        @Option(names = "--conf_target", description = "within so many blocks")
        private String targetFlag;

        @Override
        int ask(NodeClient node) {
            String blocks = either(target, targetFlag, "CONF_TARGET");
            if (!blocks.matches("[0-9]{1,9}")) {
                throw wrong("CONF_TARGET must be a number of blocks, got " + blocks);
            }
            return print(node.walletKit().estimateFee(
                    EstimateFeeRequest.newBuilder().setConfTarget(Integer.parseInt(blocks)).build()));
        }
    }

    @Command(name = "pendingsweeps", description = "List what closed channels have left for the node to take.")
    static final class PendingSweeps extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().pendingSweeps(PendingSweepsRequest.getDefaultInstance()));
        }
    }

    @Command(name = "listsweeps", description = "List the transactions that took it.")
    static final class ListSweeps extends Verb {
        @Option(names = "--verbose", description = "all of each, not only its id")
        private boolean verbose;
        @Option(names = "--startheight", description = "of the first block; -1: only what is in none yet")
        private int start;

        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().listSweeps(
                    ListSweepsRequest.newBuilder().setVerbose(verbose).setStartHeight(start).build()));
        }
    }

    @Command(name = "accounts", description = "Show the wallet's accounts.", subcommands = ListAccounts.class)
    static final class Accounts {
        @Option(names = {"-h", "--help"}, usageHelp = true, description = "show this help")
        private boolean help;
    }

    @Command(name = "list", description = "List them.")
    static final class ListAccounts extends Verb {
        @Override
        int ask(NodeClient node) {
            return print(node.walletKit().listAccounts(ListAccountsRequest.getDefaultInstance()));
        }
    }
}
