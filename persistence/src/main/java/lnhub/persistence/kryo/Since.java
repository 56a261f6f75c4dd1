package lnhub.persistence.kryo;

/**
 * The cluster version with which a class, a record's version or an enum's constant came. The release before cannot
 * read it, so it is written only once that version is committed.
 */
record Since(int version, ClusterVersion cluster) {
    /** Of all that every release reads. */
    static final Since ALWAYS = new Since(0, ClusterVersion.latest());

    boolean isCommitted() {
        return cluster.allows(version);
    }

    /** @param what is about to be written */
    StoredFormatException refusal(String what) {
        return new StoredFormatException(what + " cannot be written before cluster version " + version
                + " is committed: the release before could not read it");
    }

    /** Its writer knew of the commit. This process may hear of it a heartbeat later, and has to answer now. */
    void wasRead() {
        cluster.committed(version);
    }
}
