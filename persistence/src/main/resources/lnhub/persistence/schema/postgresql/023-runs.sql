-- Beside the row of the node there is one for each start of a process, under a random number.
ALTER TABLE hub_epoch ALTER COLUMN id SET DATA TYPE BIGINT;
