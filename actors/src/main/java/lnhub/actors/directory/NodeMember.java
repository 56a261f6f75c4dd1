package lnhub.actors.directory;

import java.util.Optional;

/**
 * One of the processes that run a node.
 *
 * @param address where the others reach it
 * @param answers whether this is the one that answers
 * @param hosted empty: not known, since a process does not answer
 * @param load empty: it does not say
 */
public record NodeMember(String address, State state, boolean answers, Optional<Hosted> hosted,
        Optional<MemberLoad> load) {

    /** As the process sees it that answers. One that joins becomes up when it has worked for some seconds. */
    public enum State { JOINING, UP, LEAVING, UNREACHABLE }

    /** The node's channels are in parts, shards. @param moving those whose channels or peers are to go elsewhere */
    public record Hosted(int shards, int moving, int channels) {
    }
}
