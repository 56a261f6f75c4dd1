-- The fee engine leaves a pinned policy alone. Every policy that is stored already was set by the operator.
ALTER TABLE channel_policy ADD COLUMN IF NOT EXISTS pinned BOOLEAN DEFAULT TRUE NOT NULL;
-- The rates that the engine has replaced, and until when they are accepted.
ALTER TABLE channel_policy ADD COLUMN IF NOT EXISTS former_ppm BIGINT DEFAULT 0 NOT NULL;
ALTER TABLE channel_policy ADD COLUMN IF NOT EXISTS former_inbound_ppm INTEGER DEFAULT 0 NOT NULL;
ALTER TABLE channel_policy ADD COLUMN IF NOT EXISTS former_until_ms BIGINT DEFAULT 0 NOT NULL;
-- The engine's last round. The revision grows with every round and every other write of policies.
CREATE TABLE IF NOT EXISTS fee_round (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  revision BIGINT NOT NULL,
  at_ms BIGINT NOT NULL,
  history_to_ms BIGINT NOT NULL
);
INSERT INTO fee_round (id, revision, at_ms, history_to_ms) SELECT 1, 0, 0, 0 WHERE NOT EXISTS (SELECT 1 FROM fee_round);
-- What the engine remembers of a peer, and the HTLCs refused for lack of balance that no round has seen yet.
CREATE TABLE IF NOT EXISTS fee_peer (
  peer BYTEA PRIMARY KEY,
  at_ms BIGINT NOT NULL,
  record BYTEA NOT NULL,
  refused_msat BIGINT DEFAULT 0 NOT NULL
);
CREATE TABLE IF NOT EXISTS fee_decision (
  channel BYTEA NOT NULL,
  at_ms BIGINT NOT NULL,
  applied BOOLEAN NOT NULL,
  record BYTEA NOT NULL,
  PRIMARY KEY (channel, at_ms)
);
CREATE INDEX IF NOT EXISTS fee_decision_time_idx ON fee_decision (at_ms);
-- A channel after a round in which it had traffic or a decision, and what has left by it since the round before.
CREATE TABLE IF NOT EXISTS fee_sample (
  channel BYTEA NOT NULL,
  at_ms BIGINT NOT NULL,
  ppm BIGINT NOT NULL,
  balance_msat BIGINT NOT NULL,
  forwards BIGINT NOT NULL,
  out_msat BIGINT NOT NULL,
  fee_msat BIGINT NOT NULL,
  PRIMARY KEY (channel, at_ms)
);
CREATE INDEX IF NOT EXISTS fee_sample_time_idx ON fee_sample (at_ms);
-- Stored before it is paid, so that it counts against the budget whatever crashes.
CREATE TABLE IF NOT EXISTS fee_rebalance (
  payment_hash BYTEA PRIMARY KEY,
  at_ms BIGINT NOT NULL,
  record BYTEA NOT NULL,
  status VARCHAR(16) NOT NULL,
  fee_msat BIGINT NOT NULL
);
