-- Why we force closed a channel: one that has ended forgets it.
CREATE TABLE IF NOT EXISTS channel_close_cause (
  entity_id VARCHAR(255) PRIMARY KEY,
  cause VARCHAR NOT NULL
);
-- The ids that a channel has had before its splices.
CREATE TABLE IF NOT EXISTS book_former_id (
  channel VARBINARY(32) NOT NULL,
  short_channel_id BIGINT NOT NULL,
  PRIMARY KEY (channel, short_channel_id)
);
