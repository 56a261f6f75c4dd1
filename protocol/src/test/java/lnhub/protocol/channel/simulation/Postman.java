package lnhub.protocol.channel.simulation;

import java.util.List;

/** Brings the mail between the channels of a node: late, twice or never, and in order only where actors keep one. */
final class Postman {
    private final Simulation simulation;
    private final Schedule schedule;
    /** In some schedules signatures are a long time coming, so that updates gather. */
    private final boolean signsLate;

    Postman(Simulation simulation, boolean signsLate) {
        this.simulation = simulation;
        this.schedule = simulation.schedule;
        this.signsLate = signsLate;
    }

    void deliverAny() {
        List<SimNode> busy = simulation.nodes.stream().filter(node -> !node.mail.isEmpty()).toList();
        if (!busy.isEmpty()) {
            SimNode node = schedule.pick(busy);
            SimNode.Mail mail = inOrder(node, schedule.pick(node.mail));
            boolean late = signsLate && mail.isSign() && schedule.percent(80);
            if (!late) {
                openOrLose(node, mail);
            }
        }
    }

    private void openOrLose(SimNode node, SimNode.Mail mail) {
        boolean certain = mail.isSign() || mail.isFromPayer() || mail.isFromChain()
                || mail instanceof SimNode.Mail.FromSigner;
        if (certain || !schedule.percent(8)) {
            node.mail.remove(mail);
        }
        if (!certain && schedule.percent(6)) {
            schedule.trace(() -> node + " loses " + mail);
        } else {
            simulation.open(node, mail);
        }
    }

    /** A payer speaks to a channel in order, as actors do, and not twice: an offer of its own has no other guard. */
    private static SimNode.Mail inOrder(SimNode node, SimNode.Mail picked) {
        if (picked.isFromChain()) {
            return node.mail.stream().filter(mail -> mail.isFromChain() && mail.ref().equals(picked.ref())).findFirst()
                    .orElseThrow();
        }
        return !picked.isFromPayer() ? picked : node.mail.stream()
                .filter(mail -> mail.isFromPayer() && mail.ref().equals(picked.ref())).findFirst().orElseThrow();
    }
}
