-- Of two snapshots with one number one is a replaced writer's, and a standby may have lost its event. The plugin
-- would update the row, which no trigger on inserts sees. Either may be that of the lost event: Akka deletes
-- the number of a snapshot that has failed, so neither stays, and the events are read instead.
-- No line within the function may end in a semicolon: statements are told apart by that.
CREATE OR REPLACE FUNCTION refuse_second_snapshot() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  RAISE unique_violation USING MESSAGE = format('another has taken snapshot %s of %s', OLD.sequence_number,
    OLD.persistence_id); END $$;

CREATE TRIGGER snapshot_is_not_replaced BEFORE UPDATE ON snapshot
  FOR EACH ROW EXECUTE FUNCTION refuse_second_snapshot();
