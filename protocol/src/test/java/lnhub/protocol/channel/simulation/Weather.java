package lnhub.protocol.channel.simulation;

/** What the world outside a node is like while a schedule of {@link ChainSimulation} runs. */
enum Weather {
    FAIR,
    /** Every wallet has one coin, and gets back what is left of it with the next block. */
    POOR,
    /** Now and then the process of a channel hears nothing of the chain, and then of several blocks at once. */
    SLEEPY,
    /** Now and then the mempool is full: it forgets what it has, and takes only what pays a lot. */
    DEAR,
    /** Now and then a block has only some of what is in the mempool: of a package the parent alone, say. */
    SLOW,
    /** Now and then the mempool forgets a claim, and its coin is spent elsewhere. */
    SPENDTHRIFT,
    /** The process of a closed channel falls behind the others, and still is when they ask it to give up an HTLC. */
    LAGGING
}
