package lnhub.ops.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import lnhub.ops.TestAccess;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** In a node without a cluster a deletion is committed, and the connection breaks before it has said so. */
class UnansweredDeletionTest {
    private record Unanswered(KeyIds table, boolean areShared) implements KeyIds {
        @Override
        public Map<Long, Integer> inUse() throws IOException {
            return table.inUse();
        }

        @Override
        public void use(long id) throws IOException {
            table.use(id);
        }

        @Override
        public void raise(long id, int generation) throws IOException {
            table.raise(id, generation);
        }

        @Override
        public boolean delete(long id) throws IOException {
            table.delete(id);
            throw new IOException("the connection has broken");
        }
    }

    @Test
    void whatIsMadeAfterwardsIsNotSignedWithTheDeletedKey() throws IOException {
        try (RootKeys keys = new RootKeys(TestAccess.secrets("seed").apply("macaroons"),
                new Unanswered(new TestAccess.Ids(), false))) {
            Bytes32 deleted = keys.use(7);
            assertThatThrownBy(() -> keys.delete(7)).isInstanceOf(IOException.class);
            assertThat(keys.use(7)).isNotEqualTo(deleted);
        }
    }
}
