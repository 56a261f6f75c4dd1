-- Whether we asked for a cooperative close before the peer did; null where that is not known.
ALTER TABLE channel_closing ADD COLUMN IF NOT EXISTS local_shutdown_first BOOLEAN;
-- Payments and invoices from before there was a ledger, until they are in it. Late are those of a ledger in which
-- others have succeeded already: whoever follows it would take them for new.
CREATE TABLE IF NOT EXISTS ledger_backlog (
  place BIGINT PRIMARY KEY,
  persistence_id VARCHAR(255) NOT NULL,
  late BOOLEAN NOT NULL
);
INSERT INTO ledger_backlog (place, persistence_id, late)
  SELECT ordering, persistence_id, (SELECT success > 0 FROM ledger_last WHERE kind = 1) FROM event_journal
  WHERE sequence_number = 1 AND persistence_id LIKE 'payment|%' AND NOT EXISTS
  (SELECT 1 FROM ledger WHERE kind = 1 AND 'payment|' || encode(payment_hash, 'hex') = persistence_id);
INSERT INTO ledger_backlog (place, persistence_id, late)
  SELECT ordering, persistence_id, (SELECT success > 0 FROM ledger_last WHERE kind = 2) FROM event_journal
  WHERE sequence_number = 1 AND persistence_id LIKE 'invoice|%' AND NOT EXISTS
  (SELECT 1 FROM ledger WHERE kind = 2 AND 'invoice|' || encode(payment_hash, 'hex') = persistence_id);
