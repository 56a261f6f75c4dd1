package lnhub.node.sandbox.demo;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.api.Refused;
import lnhub.ops.lnrpc.ForwardingEvent;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.PaymentFailureReason;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/** Four nodes and a chain as one set of books: what the demonstration sees, without anything behind it. */
final class SimulatedNetwork implements DemoChain {
    private static final long OPEN_FEE_SAT = 200;
    private static final long CLOSE_FEE_SAT = 150;

    /** What goes wrong with the books, once. */
    enum Fault {
        NONE, HUB_LOSES_A_MILLISATOSHI, FORWARD_IS_NOT_RECORDED, WALLET_LOSES_A_SATOSHI, PAYS_WITHOUT_INVOICE,
        HUB_REFUSES_TO_OPEN, DIES_AFTER_CONNECTING, DIES_BEFORE_FUNDING, DIES_BEFORE_THE_SIGNATURE,
        DIES_AFTER_FUNDING, DIES_WHILE_ANOTHER_FUNDS, DIES_AFTER_CLOSING;

        boolean isDeath() {
            return name().startsWith("DIES");
        }
    }

    static final class Link {
        final OutPoint funding;
        final String opener;
        final String other;
        final long capacitySat;
        final int publishedAt;
        final Map<String, Long> msat = new HashMap<>();
        boolean closed;

        Link(OutPoint funding, String opener, String other, long capacitySat, int publishedAt) {
            this.funding = funding;
            this.opener = opener;
            this.other = other;
            this.capacitySat = capacitySat;
            this.publishedAt = publishedAt;
            msat.put(opener, capacitySat * 1000);
            msat.put(other, 0L);
        }

        boolean joins(String a, String b) {
            return !closed && Set.of(opener, other).equals(Set.of(a, b));
        }

        String peerOf(String alias) {
            return alias.equals(opener) ? other : opener;
        }

        String channelPoint() {
            return funding.txid().reversed() + ":" + funding.index();
        }
    }

    final Map<String, Long> walletsSat = new HashMap<>(Map.of("alice", 0L, "hub", 0L, "bob", 0L, "carol", 0L));
    final List<Link> links = new ArrayList<>();
    final List<ForwardingEvent> forwards = new ArrayList<>();
    /** By node id, in hexadecimal. */
    final Map<String, String> aliases = new HashMap<>();
    final Set<String> connected = new HashSet<>();
    final Set<String> invoices = new HashSet<>();
    /** Listed by its funder once more, and then given up. */
    Optional<Link> unsigned = Optional.empty();
    /** An opening that is listed nowhere yet, and is funded with the next one unless the connection ends before. */
    Optional<Runnable> underWay = Optional.empty();
    volatile boolean lostProcess;
    int height;
    private long feesSat;
    private Fault fault;

    SimulatedNetwork(Fault fault) {
        this.fault = fault;
    }

    /** Whether a process of the hub dies now, which fails this node's call. */
    synchronized boolean dies(String alias, Fault when) {
        boolean now = alias.equals("hub") && strikes(when);
        lostProcess |= now;
        return now;
    }

    synchronized boolean strikes(Fault which) {
        if (fault == which) {
            fault = Fault.NONE;
            return true;
        }
        return false;
    }

    synchronized OutPoint open(String from, String to, long capacitySat) {
        byte[] txid = new byte[32];
        txid[0] = (byte) (links.size() + 1);
        Link link = new Link(new OutPoint(Bytes32.wrap(txid), 1), from, to, capacitySat, height);
        links.add(link);
        walletsSat.merge(from, -capacitySat - OPEN_FEE_SAT, Long::sum);
        feesSat += OPEN_FEE_SAT;
        return link.funding;
    }

    /** @return empty when there is no answer */
    synchronized Optional<OutPoint> openOrDie(String from, String to, long capacitySat) {
        if (dies(from, Fault.DIES_BEFORE_THE_SIGNATURE)) {
            unsigned = Optional.of(new Link(new OutPoint(Bytes32.ZEROES, 1), from, to, capacitySat, height));
        } else if (dies(from, Fault.DIES_WHILE_ANOTHER_FUNDS)) {
            underWay = Optional.of(() -> open(from, to, capacitySat));
        } else if (from.equals("hub") && strikes(Fault.HUB_REFUSES_TO_OPEN)) {
            throw new Refused(Refused.Code.FAILED_PRECONDITION, "the peer refuses");
        } else if (!dies(from, Fault.DIES_BEFORE_FUNDING)) {
            underWay.ifPresent(Runnable::run);
            underWay = Optional.empty();
            return Optional.of(open(from, to, capacitySat)).filter(funded -> !dies(from, Fault.DIES_AFTER_FUNDING));
        }
        return Optional.empty();
    }

    synchronized void disconnect(String a, String b) {
        connected.removeAll(Set.of(a + b, b + a));
        underWay = Optional.empty();
    }

    /** @return the closing transaction */
    synchronized Bytes32 close(String channelPoint) {
        Link link = links.stream().filter(l -> l.channelPoint().equals(channelPoint)).findFirst().orElseThrow();
        if (link.closed) {
            return link.funding.txid();
        }
        link.closed = true;
        long opener = link.msat.get(link.opener) / 1000 - CLOSE_FEE_SAT;
        long other = link.msat.get(link.other) / 1000;
        walletsSat.merge(link.opener, opener, Long::sum);
        walletsSat.merge(link.other, other, Long::sum);
        feesSat += link.capacitySat - opener - other;
        return link.funding.txid();
    }

    synchronized Payment pay(String from, String to, String hash, long amountMsat) {
        if (!invoices.remove(hash) && !strikes(Fault.PAYS_WITHOUT_INVOICE)) {
            return failed(PaymentFailureReason.FAILURE_REASON_INCORRECT_PAYMENT_DETAILS);
        }
        long feeMsat = 1_000 + amountMsat * 100 / 1_000_000;
        Optional<Link> in = usable(from, "hub", amountMsat + feeMsat);
        Optional<Link> out = usable("hub", to, amountMsat);
        if (in.isEmpty() || out.isEmpty()) {
            return failed(PaymentFailureReason.FAILURE_REASON_NO_ROUTE);
        }
        long lost = strikes(Fault.HUB_LOSES_A_MILLISATOSHI) ? 1 : 0;
        move(in.get(), from, "hub", amountMsat + feeMsat - lost);
        move(out.get(), "hub", to, amountMsat);
        if (!strikes(Fault.FORWARD_IS_NOT_RECORDED)) {
            forwards.add(ForwardingEvent.newBuilder().setAmtInMsat(amountMsat + feeMsat).setAmtOutMsat(amountMsat)
                    .build());
        }
        return Payment.newBuilder().setStatus(Payment.PaymentStatus.SUCCEEDED).setFeeMsat(feeMsat).build();
    }

    private static Payment failed(PaymentFailureReason reason) {
        return Payment.newBuilder().setStatus(Payment.PaymentStatus.FAILED).setFailureReason(reason).build();
    }

    private Optional<Link> usable(String from, String to, long msat) {
        return links.stream().filter(link -> link.joins(from, to) && link.msat.get(from) >= msat).findFirst();
    }

    private static void move(Link link, String from, String to, long msat) {
        link.msat.merge(from, -msat, Long::sum);
        link.msat.merge(to, msat, Long::sum);
    }

    @Override
    public synchronized Mined mine(int blocks, String address) {
        long rewardSat = 0;
        long collectedSat = feesSat;
        feesSat = 0;
        for (int i = 0; i < blocks; i++) {
            rewardSat += RpcChain.subsidySat(++height);
        }
        String owner = address.replace("address of ", "");
        if (walletsSat.containsKey(owner)) {
            walletsSat.merge(owner, rewardSat + collectedSat - (strikes(Fault.WALLET_LOSES_A_SATOSHI) ? 1 : 0),
                    Long::sum);
        }
        return new Mined(rewardSat + collectedSat, collectedSat, height);
    }

    @Override
    public synchronized boolean isUnspent(String outPoint) {
        return links.stream().anyMatch(link -> !link.closed && outPoint.equals(link.channelPoint()));
    }

    @Override
    public URI rpcUrl() {
        return URI.create("http://127.0.0.1:1");
    }

    @Override
    public Path cookieFile() {
        return Path.of("cookie");
    }

    @Override
    public void close() {
        links.clear();
    }
}
