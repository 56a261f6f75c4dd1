-- One row if the node has moved in from lnd, or is about to.
CREATE TABLE IF NOT EXISTS lnd_import (
  id INTEGER PRIMARY KEY,
  import_id VARCHAR(64) NOT NULL,
  state VARCHAR(16) NOT NULL,
  source VARCHAR NOT NULL,
  seed_id VARBINARY(33) NOT NULL,
  node_alias VARCHAR(64) NOT NULL,
  rgb_color INTEGER NOT NULL
);
