-- One row. Whoever writes entries or sums locks it. A node that an earlier release has run needs opening balances.
CREATE TABLE IF NOT EXISTS books (
  id SMALLINT PRIMARY KEY CHECK (id = 1),
  upgraded BOOLEAN NOT NULL,
  begun BOOLEAN NOT NULL,
  summed_to_ms BIGINT NOT NULL
);
INSERT INTO books (id, upgraded, begun, summed_to_ms)
  SELECT 1, EXISTS (SELECT 1 FROM hub_identity), FALSE, 0 WHERE NOT EXISTS (SELECT 1 FROM books);
-- Every entry but those of forwards, which the history has. The entries of one source are replaced together.
CREATE TABLE IF NOT EXISTS book_entry (
  source_kind SMALLINT NOT NULL,
  source VARBINARY(32) NOT NULL,
  line INTEGER NOT NULL,
  at_ms BIGINT NOT NULL,
  kind VARCHAR(32) NOT NULL,
  from_account VARBINARY(32) NOT NULL,
  to_account VARBINARY(32) NOT NULL,
  msat BIGINT NOT NULL,
  about VARBINARY(32) NOT NULL,
  reference VARCHAR(64) NOT NULL,
  memo VARCHAR NOT NULL,
  htlc_subject VARBINARY(32),
  htlc_number BIGINT,
  PRIMARY KEY (source_kind, source, line)
);
CREATE INDEX IF NOT EXISTS book_entry_time_idx ON book_entry (at_ms);
CREATE INDEX IF NOT EXISTS book_entry_htlc_idx ON book_entry (htlc_subject, htlc_number);
-- Entries and forwards by account, for each day (span 1) and each month (span 2), in UTC. Days count from 1970.
-- late_msat_days is the sum of each change times the days from the first day until it.
CREATE TABLE IF NOT EXISTS book_sum (
  span SMALLINT NOT NULL,
  first_day INTEGER NOT NULL,
  account VARBINARY(32) NOT NULL,
  booked_msat BIGINT NOT NULL,
  in_forwards BIGINT NOT NULL,
  in_msat BIGINT NOT NULL,
  in_fee_msat BIGINT NOT NULL,
  out_forwards BIGINT NOT NULL,
  out_msat BIGINT NOT NULL,
  out_fee_msat BIGINT NOT NULL,
  rebalancing_msat BIGINT NOT NULL,
  chain_fee_msat BIGINT NOT NULL,
  lost_msat BIGINT NOT NULL,
  payment_fee_msat BIGINT NOT NULL,
  late_msat_days BIGINT NOT NULL,
  PRIMARY KEY (span, first_day, account)
);
-- What a channel's state means to the books: a closed channel has forgotten it.
CREATE TABLE IF NOT EXISTS book_channel (
  channel VARBINARY(32) PRIMARY KEY,
  revision BIGINT NOT NULL,
  digest VARBINARY(32) NOT NULL,
  funding_txid VARBINARY(32) NOT NULL,
  funding_index INTEGER NOT NULL,
  peer VARBINARY(33) NOT NULL,
  short_channel_id BIGINT,
  capacity_sat BIGINT NOT NULL,
  ended BOOLEAN NOT NULL,
  remainder_kind VARCHAR(32),
  remainder_height INTEGER NOT NULL,
  remainder_msat BIGINT NOT NULL,
  limbo_msat BIGINT NOT NULL,
  at_ms BIGINT NOT NULL
);
CREATE TABLE IF NOT EXISTS book_movement (
  channel VARBINARY(32) NOT NULL,
  kind VARCHAR(16) NOT NULL,
  output_txid VARBINARY(32) NOT NULL,
  output_index INTEGER NOT NULL,
  txid VARBINARY(32) NOT NULL,
  height INTEGER NOT NULL,
  transfer_msat BIGINT NOT NULL,
  fee_msat BIGINT NOT NULL,
  at_ms BIGINT NOT NULL,
  PRIMARY KEY (channel, kind, output_txid, output_index)
);
CREATE INDEX IF NOT EXISTS book_movement_txid_idx ON book_movement (txid);
-- The HTLCs in flight when a channel closed. Paid stays true when the history has deleted the forward.
CREATE TABLE IF NOT EXISTS book_htlc (
  channel VARBINARY(32) NOT NULL,
  subject VARBINARY(32) NOT NULL,
  number BIGINT NOT NULL,
  msat BIGINT NOT NULL,
  unearned_channel VARBINARY(32),
  unearned_msat BIGINT NOT NULL,
  paid BOOLEAN NOT NULL,
  PRIMARY KEY (channel, subject, number)
);
-- Transactions and channels whose entries are out of date. Writers only add rows, so none waits for the books.
CREATE TABLE IF NOT EXISTS book_backlog (
  id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  source_kind SMALLINT NOT NULL,
  source VARBINARY(32) NOT NULL
);
CREATE INDEX IF NOT EXISTS book_backlog_source_idx ON book_backlog (source);
-- Accounts from an earlier release that have no opening balance yet.
CREATE TABLE IF NOT EXISTS book_unopened (
  account VARBINARY(32) PRIMARY KEY
);
ALTER TABLE ledger ADD COLUMN IF NOT EXISTS booked BOOLEAN DEFAULT FALSE NOT NULL;
CREATE INDEX IF NOT EXISTS ledger_booked_idx ON ledger (kind, state, booked, number);
-- The history shows no forward before this time. Their rows are deleted once the books have summed them.
ALTER TABLE forwarding_read ADD COLUMN IF NOT EXISTS kept_from_ms BIGINT DEFAULT 0 NOT NULL;
-- The time of each channel's latest deleted forward. A channel repeats its last ones after a restart.
CREATE TABLE IF NOT EXISTS forwarding_deleted (
  incoming_channel VARBINARY(32) PRIMARY KEY,
  to_ms BIGINT NOT NULL
);
-- How many incoming HTLCs have failed in each hour since 1970, for one day. The channel is where they were to go.
CREATE TABLE IF NOT EXISTS forward_failure (
  hour_number INTEGER NOT NULL,
  code INTEGER NOT NULL,
  cause VARCHAR(32) NOT NULL,
  channel VARBINARY(32) NOT NULL,
  times BIGINT NOT NULL,
  PRIMARY KEY (hour_number, code, cause, channel)
);
