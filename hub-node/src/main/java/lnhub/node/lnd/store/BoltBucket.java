package lnhub.node.lnd.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes;

/** A bucket of a bbolt file: a B+ tree of pages. */
final class BoltBucket implements Bucket {
    /** Pages from the file's root, through all enclosing buckets. Only a cycle comes near it. */
    private static final int MAX_DEPTH = 100;

    private final Subtree root;

    /** @param limit all keys are below it */
    private record Subtree(BoltPage page, Optional<Bytes> limit, int depth) {
        Subtree child(int index) throws IOException {
            Optional<Bytes> next = index + 1 < page.count() ? Optional.of(page.key(index + 1)) : limit;
            return new Subtree(page.child(index, next), next, deeper());
        }

        int deeper() throws IOException {
            if (depth >= MAX_DEPTH) {
                throw page.damaged("is part of a cycle");
            }
            return depth + 1;
        }
    }

    private interface ElementVisitor {
        void visit(BoltPage leaf, int index) throws IOException;
    }

    BoltBucket(BoltPage root, int depth) {
        this.root = new Subtree(root, Optional.empty(), depth);
    }

    @Override
    public Optional<Bytes> get(Bytes key) throws IOException {
        BoltPage leaf = leafOf(key).page();
        int index = indexOf(key, leaf);
        return index < 0 || leaf.isBucket(index) ? Optional.empty() : Optional.of(leaf.value(index));
    }

    @Override
    public Optional<Bucket> bucket(Bytes key) throws IOException {
        Subtree leaf = leafOf(key);
        int index = indexOf(key, leaf.page());
        return index < 0 || !leaf.page().isBucket(index) ? Optional.empty()
                : Optional.of(new BoltBucket(leaf.page().bucket(index), leaf.deeper()));
    }

    @Override
    public void forEach(Visitor visitor) throws IOException {
        walk(root, (leaf, index) -> {
            if (!leaf.isBucket(index)) {
                visitor.visit(leaf.key(index), leaf.value(index));
            }
        });
    }

    @Override
    public List<Bytes> bucketKeys() throws IOException {
        List<Bytes> keys = new ArrayList<>();
        walk(root, (leaf, index) -> {
            if (leaf.isBucket(index)) {
                keys.add(leaf.key(index));
            }
        });
        return keys;
    }

    private Subtree leafOf(Bytes key) throws IOException {
        Subtree tree = root;
        while (!tree.page().isLeaf()) {
            tree = tree.child(Math.max(0, tree.page().floor(key)));
        }
        return tree;
    }

    private static int indexOf(Bytes key, BoltPage leaf) {
        int index = leaf.floor(key);
        return index >= 0 && leaf.key(index).equals(key) ? index : -1;
    }

    private static void walk(Subtree tree, ElementVisitor visitor) throws IOException {
        for (int i = 0; i < tree.page().count(); i++) {
            if (tree.page().isLeaf()) {
                visitor.visit(tree.page(), i);
            } else {
                walk(tree.child(i), visitor);
            }
        }
    }
}
