-- A new table, and a change of the busiest one.
CREATE TABLE IF NOT EXISTS next_release (id INTEGER PRIMARY KEY);
ALTER TABLE event_journal ADD COLUMN IF NOT EXISTS next_release INTEGER;
