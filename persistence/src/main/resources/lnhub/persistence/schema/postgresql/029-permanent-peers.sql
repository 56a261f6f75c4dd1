-- Peers that are dialled again whether or not they have a channel: ConnectPeer with perm, until DisconnectPeer.
CREATE TABLE IF NOT EXISTS permanent_peer (
  node_id BYTEA PRIMARY KEY,
  host VARCHAR(255) NOT NULL,
  port INTEGER NOT NULL
);
