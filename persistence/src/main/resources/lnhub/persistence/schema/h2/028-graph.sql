-- The network graph, a row for each channel and node. It is a cache: what is missing is fetched from peers.
CREATE TABLE IF NOT EXISTS graph_record (
  kind VARCHAR(16) NOT NULL,
  id VARBINARY(33) NOT NULL,
  checksum INTEGER NOT NULL,
  record VARBINARY NOT NULL,
  PRIMARY KEY (kind, id)
);
