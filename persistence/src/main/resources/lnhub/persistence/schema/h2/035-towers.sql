-- The watchtowers that the API has added. Those of the settings have no row.
CREATE TABLE IF NOT EXISTS tower (
  tower_id VARBINARY(33) NOT NULL,
  host VARCHAR(255) NOT NULL,
  port INTEGER NOT NULL,
  active BOOLEAN NOT NULL,
  PRIMARY KEY (tower_id, host, port)
);
-- Revoked states that no tower has yet. The owner is the process that sends them.
CREATE TABLE IF NOT EXISTS tower_backlog (
  id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  owner VARCHAR(64) NOT NULL,
  channel VARCHAR(64) NOT NULL,
  peer_sat BIGINT NOT NULL,
  revoked_ms BIGINT NOT NULL,
  breach VARBINARY(255) NOT NULL
);
CREATE INDEX IF NOT EXISTS tower_backlog_order ON tower_backlog (owner, peer_sat, id);
-- The revision is the number of the channel's last commitment that was offered to the backlog.
CREATE TABLE IF NOT EXISTS tower_channel (
  channel VARCHAR(64) PRIMARY KEY,
  revision BIGINT NOT NULL
);
-- A session has an owner while it takes updates. Its key follows from the seed and the salt.
CREATE TABLE IF NOT EXISTS tower_session (
  session_id VARBINARY(33) PRIMARY KEY,
  salt VARBINARY(32) NOT NULL,
  tower_id VARBINARY(33) NOT NULL,
  max_updates INTEGER NOT NULL,
  feerate_per_kw INTEGER NOT NULL,
  applied INTEGER NOT NULL,
  owner VARCHAR(64)
);
CREATE INDEX IF NOT EXISTS tower_session_owner ON tower_session (owner);
-- The channels of a session that are not known to be closed and buried.
CREATE TABLE IF NOT EXISTS tower_session_channel (
  channel VARCHAR(64) NOT NULL,
  session_id VARBINARY(33) NOT NULL,
  PRIMARY KEY (channel, session_id)
);
CREATE INDEX IF NOT EXISTS tower_session_channel_session ON tower_session_channel (session_id);
CREATE TABLE IF NOT EXISTS tower_count (
  name VARCHAR(32) PRIMARY KEY,
  total BIGINT NOT NULL
);
-- What peers have asked this node to keep. The revision is when it came, in milliseconds since 1970.
CREATE TABLE IF NOT EXISTS peer_storage (
  peer VARBINARY(33) PRIMARY KEY,
  revision BIGINT NOT NULL,
  content VARBINARY(65531) NOT NULL,
  closed_height INTEGER
);
