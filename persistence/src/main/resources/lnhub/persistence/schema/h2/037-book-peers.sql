-- The latest alias of each peer in the books. The graph forgets a node with its last channel.
CREATE TABLE IF NOT EXISTS book_peer (
  peer VARBINARY(33) PRIMARY KEY,
  alias VARBINARY(32) NOT NULL
);
