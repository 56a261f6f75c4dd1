package lnhub.ops.service.channels;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelOrBuilder;
import lnhub.ops.lnrpc.Initiator;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.PendingChannelsResponse;
import lnhub.ops.lnrpc.PendingChannelsResponse.PendingChannel;
import lnhub.protocol.units.Bytes32;

/** What the operator has written beside channels, put into answers about them. */
final class ChannelMemos {
    private ChannelMemos() {
    }

    static CompletionStage<ListChannelsResponse> in(ListChannelsResponse response, ChannelQueries queries) {
        return memos(response.getChannelsList().stream().filter(Channel::getInitiator)
                .map(ChannelMemos::openedAt), queries).thenApply(memos -> {
                    if (memos.isEmpty()) {
                        return response;
                    }
                    ListChannelsResponse.Builder named = response.toBuilder();
                    named.getChannelsBuilderList().forEach(channel ->
                            channel.setMemo(memos.getOrDefault(txid(openedAt(channel)), "")));
                    return named.build();
                });
    }

    /** The memo is stored with the opening, whose output a splice has replaced. */
    private static String openedAt(ChannelOrBuilder channel) {
        return channel.getFormerChannelPointsCount() > 0 ? channel.getFormerChannelPoints(0)
                : channel.getChannelPoint();
    }

    static CompletionStage<PendingChannelsResponse> in(PendingChannelsResponse response, ChannelQueries queries) {
        PendingChannelsResponse.Builder named = response.toBuilder();
        List<PendingChannel.Builder> all = Stream.of(
                named.getPendingOpenChannelsBuilderList().stream().map(each -> each.getChannelBuilder()),
                named.getWaitingCloseChannelsBuilderList().stream().map(each -> each.getChannelBuilder()),
                named.getPendingForceClosingChannelsBuilderList().stream().map(each -> each.getChannelBuilder()))
                .flatMap(channels -> channels).toList();
        return memos(all.stream().filter(channel -> channel.getInitiator() == Initiator.INITIATOR_LOCAL)
                .map(PendingChannel.Builder::getChannelPoint), queries).thenApply(memos -> {
                    all.forEach(channel ->
                            channel.setMemo(memos.getOrDefault(txid(channel.getChannelPoint()), "")));
                    return named.build();
                });
    }

    /** For the want of them channels are not kept from anybody. */
    private static CompletionStage<Map<Bytes32, String>> memos(Stream<String> channelPoints, ChannelQueries queries) {
        return queries.memos(channelPoints.map(ChannelMemos::txid).toList()).exceptionally(failure -> Map.of());
    }

    private static Bytes32 txid(String channelPoint) {
        return Bytes32.fromHex(channelPoint.substring(0, channelPoint.indexOf(':'))).reversed();
    }
}
