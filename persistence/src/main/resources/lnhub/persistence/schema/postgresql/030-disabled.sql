-- Channels that the operator has disabled with UpdateChanStatus.
CREATE TABLE IF NOT EXISTS disabled_channel (
  entity_id VARCHAR(255) PRIMARY KEY
);
