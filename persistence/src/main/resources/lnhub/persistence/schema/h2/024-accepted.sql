-- In the row of the node: when the operator last said that this database is to be used, in seconds since 1970.
ALTER TABLE hub_epoch ADD COLUMN IF NOT EXISTS accepted_at BIGINT;
