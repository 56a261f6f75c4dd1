package lnhub.ops.service.peers;

import java.util.ArrayList;
import java.util.List;
import lnhub.actors.gossip.AnnouncementFields;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.Op;
import lnhub.ops.peersrpc.NodeAnnouncementUpdateRequest;
import lnhub.ops.peersrpc.UpdateAction;
import lnhub.ops.peersrpc.UpdateAddressAction;

/** The node announcement after an UpdateNodeAnnouncement, and the changes in lnd's words. */
final class AnnouncementUpdate {
    private final List<Op> ops = new ArrayList<>();
    private final AnnouncementFields fields;

    AnnouncementUpdate(AnnouncementFields before, NodeAnnouncementUpdateRequest request) {
        int color = request.getColor().isEmpty() ? before.rgbColor() : color(request.getColor());
        String alias = request.getAlias().isEmpty() ? before.alias() : request.getAlias();
        List<String> addresses = addresses(before.addresses(), request.getAddressUpdatesList());
        if (color != before.rgbColor()) {
            ops.add(op("color", List.of("changed to " + Messages.color(color))));
        }
        if (!alias.equals(before.alias())) {
            ops.add(op("alias", List.of("changed to " + alias)));
        }
        if (ops.isEmpty()) {
            throw Refusals.invalid("unable to detect any new values to update the node announcement");
        }
        fields = new AnnouncementFields(alias, color, addresses);
    }

    AnnouncementFields fields() {
        return fields;
    }

    List<Op> ops() {
        return ops;
    }

    private static Op op(String entity, List<String> actions) {
        return Op.newBuilder().setEntity(entity).addAllActions(actions).build();
    }

    private static int color(String text) {
        if (!text.matches("#[0-9a-fA-F]{6}")) {
            throw Refusals.invalid("color must be #rrggbb in hexadecimal, got " + text);
        }
        return Integer.parseInt(text.substring(1), 16);
    }

    private List<String> addresses(List<String> before, List<UpdateAddressAction> updates) {
        List<String> added = addresses(updates, UpdateAction.ADD);
        List<String> removed = addresses(updates, UpdateAction.REMOVE);
        if (added.stream().anyMatch(removed::contains)) {
            throw Refusals.invalid("invalid updates for removing AND adding the same address");
        }
        List<String> actions = new ArrayList<>();
        List<String> after = new ArrayList<>();
        for (String address : before) {
            if (removed.contains(address)) {
                actions.add(address + " removed");
            } else {
                after.add(address);
            }
        }
        for (String address : added) {
            if (!after.contains(address)) {
                actions.add(address + " added");
                after.add(address);
            }
        }
        if (!actions.isEmpty()) {
            ops.add(op("addresses", actions));
        }
        return after;
    }

    private static List<String> addresses(List<UpdateAddressAction> updates, UpdateAction action) {
        return updates.stream().filter(update -> update.getAction() == action).map(update -> {
            String[] address = Requests.hostAndPort(update.getAddress());
            String host = address[0].contains(":") ? "[" + address[0] + "]" : address[0];
            return host + ":" + Requests.port(address[1]);
        }).toList();
    }
}
