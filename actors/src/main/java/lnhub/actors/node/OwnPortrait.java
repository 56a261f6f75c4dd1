package lnhub.actors.node;

import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.PortraitApi;
import lnhub.actors.api.Refused;
import lnhub.actors.news.Feed;
import lnhub.actors.services.Refusals;

/** At first what the settings say, then what an operator has told one of the node's processes. */
final class OwnPortrait implements PortraitApi {
    /** All of an announcement must fit into one message, and who would try more? */
    private static final int MAX_ADDRESSES = 50;

    private final Feed<NodePortrait> feed;
    private volatile NodePortrait now;

    /** @throws IllegalArgumentException naming an address that cannot be announced */
    OwnPortrait(NodePortrait first, Feed<NodePortrait> feed) {
        first.descriptors();
        this.now = first;
        this.feed = feed;
        feed.listen(told -> now = told);
    }

    @Override
    public NodePortrait now() {
        return now;
    }

    @Override
    public void change(NodePortrait portrait) {
        Refusals.read("the alias", portrait.alias(), NodePortrait::checkedAlias);
        check(portrait.addresses().size() <= MAX_ADDRESSES, "at most " + MAX_ADDRESSES + " addresses are announced");
        try {
            portrait.descriptors();
        } catch (IllegalArgumentException wrong) {
            check(false, wrong.getMessage());
        }
        now = portrait;
        feed.tell(portrait);
    }

    private static void check(boolean possible, String otherwise) {
        if (!possible) {
            throw new Refused(Refused.Code.INVALID_ARGUMENT, otherwise);
        }
    }
}
