package lnhub.ops;

import java.util.List;
import lnhub.actors.api.NodePortrait;
import lnhub.actors.api.PortraitApi;

/** Says what it was told last. */
final class FakePortrait implements PortraitApi {
    private volatile NodePortrait now = new NodePortrait("fake", 0x3399ff, List.of("192.0.2.1:9735"));

    @Override
    public NodePortrait now() {
        return now;
    }

    @Override
    public void change(NodePortrait portrait) {
        now = portrait;
    }
}
