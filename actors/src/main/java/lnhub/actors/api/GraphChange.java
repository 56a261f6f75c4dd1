package lnhub.actors.api;

import java.util.List;

/** @param nodes that have announced themselves anew */
public record GraphChange(List<GraphNode> nodes, List<ChangedPolicy> policies, List<SpentChannel> spent) {
    /** All of them in one. */
    public static GraphChange of(List<GraphChange> changes) {
        return new GraphChange(changes.stream().flatMap(change -> change.nodes().stream()).toList(),
                changes.stream().flatMap(change -> change.policies().stream()).toList(),
                changes.stream().flatMap(change -> change.spent().stream()).toList());
    }
}
