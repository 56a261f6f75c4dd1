package lnhub.ops.access;

import java.io.IOException;
import java.util.Map;

/** Remembers which root keys are in use, for all processes of a node. The keys themselves follow from its seed. */
public interface KeyIds {
    /** The ids in use, each with its generation. */
    Map<Long, Integer> inUse() throws IOException;

    /** Takes an id into use; nothing changes when it is. */
    void use(long id) throws IOException;

    /** @return false when it was not in use */
    boolean delete(long id) throws IOException;

    /** Takes an id into use with that generation, unless it has a later one. */
    void raise(long id, int generation) throws IOException;

    /** Whether other processes may change them too. */
    boolean areShared();
}
