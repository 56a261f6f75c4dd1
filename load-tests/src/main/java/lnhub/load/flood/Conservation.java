package lnhub.load.flood;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.lnrpc.Channel;

/** Whether every millisatoshi is where the payments have put it, in the eyes of the hub and of its peers. */
public final class Conservation {
    private final List<SyntheticPeer> peers;
    private final Map<SyntheticPeer, LongAdder> expected = new ConcurrentHashMap<>();

    /** Begins with what they have now. */
    Conservation(List<SyntheticPeer> peers) {
        this.peers = peers;
        peers.forEach(peer -> expect(peer, peer.localMsat()));
    }

    private void expect(SyntheticPeer peer, long changeMsat) {
        expected.computeIfAbsent(peer, one -> new LongAdder()).add(changeMsat);
    }

    void settled(Payment payment) {
        expect(payment.payer(), -payment.amountMsat() - payment.feeMsat());
        expect(payment.payee(), payment.amountMsat());
    }

    public boolean isAtRest() {
        return peers.stream().flatMap(peer -> peer.channels().stream()).allMatch(SyntheticChannel::isAtRest);
    }

    /** @param hub its channels by funding output. @return what is wrong, in words and figures */
    public List<String> faults(Map<String, ChannelBalanceMsat> hub) {
        return faults(hub, 1);
    }

    /** The same by lnd's ListChannels. The peers have opened the channels, so no fee is taken from the node's side. */
    List<String> faultsInSatoshis(List<Channel> listed) {
        return faults(listed.stream().collect(Collectors.toMap(Channel::getChannelPoint,
                channel -> ChannelBalanceMsat.newBuilder().setLocalMsat(channel.getLocalBalance() * 1000)
                        .setRemoteMsat((channel.getCapacity() - channel.getLocalBalance()) * 1000)
                        .setHtlcs(channel.getPendingHtlcsCount()).build())), 1000);
    }

    /** @param unitMsat in which the node counts */
    private List<String> faults(Map<String, ChannelBalanceMsat> hub, long unitMsat) {
        List<String> faults = new ArrayList<>();
        for (SyntheticPeer peer : peers) {
            long haveMsat = peer.localMsat();
            long expectedMsat = expected.get(peer).sum();
            if (haveMsat != expectedMsat) {
                faults.add(peer + " should have " + expectedMsat + " msat and has " + haveMsat);
            }
            peer.channels().forEach(channel -> compare(peer, channel, hub.get(channel.point()), unitMsat, faults));
        }
        return faults;
    }

    /** By how much peers have not what they should, and the hub has not what they say; all differences summed up. */
    public long lostMsat(Map<String, ChannelBalanceMsat> hub) {
        long lostMsat = 0;
        for (SyntheticPeer peer : peers) {
            lostMsat += Math.abs(peer.localMsat() - expected.get(peer).sum());
            for (SyntheticChannel channel : peer.channels()) {
                ChannelBalanceMsat balance = hub.get(channel.point());
                lostMsat += balance == null ? 0 : Math.abs(balance.getRemoteMsat() - channel.localMsat())
                        + Math.abs(balance.getLocalMsat() - channel.remoteMsat());
            }
        }
        return lostMsat;
    }

    private static void compare(SyntheticPeer peer, SyntheticChannel channel, ChannelBalanceMsat hub, long unitMsat,
            List<String> faults) {
        if (hub == null) {
            faults.add("the hub has no channel " + channel.point() + " with " + peer + " any more");
        } else if (hub.getHtlcs() != 0 || Math.abs(hub.getRemoteMsat() - channel.localMsat()) >= unitMsat
                || Math.abs(hub.getLocalMsat() - channel.remoteMsat()) >= unitMsat) {
            faults.add("of channel " + channel.point() + " the hub says " + hub.getRemoteMsat() + " msat are "
                    + peer + "'s, " + hub.getLocalMsat() + " its own, in " + hub.getHtlcs() + " HTLCs; the peer says "
                    + channel.localMsat() + " and " + channel.remoteMsat());
        }
    }
}
