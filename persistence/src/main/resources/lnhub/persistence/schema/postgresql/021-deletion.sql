-- Events are deleted only as far as a snapshot stands for them, and that snapshot stays. A deletion may wait for its
-- connection while a standby takes over that lacks the snapshot on which it follows: it would take all that is there.
-- No line within the function may end in a semicolon: statements are told apart by that.
CREATE OR REPLACE FUNCTION refuse_deletion_without_snapshot() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE bare TEXT; BEGIN
  SELECT entity.persistence_id INTO bare FROM (SELECT DISTINCT persistence_id FROM changed) entity
  WHERE (SELECT following.deleted FROM event_journal following
      WHERE following.persistence_id = entity.persistence_id AND following.sequence_number > COALESCE(
        (SELECT MAX(kept.sequence_number) FROM snapshot kept WHERE kept.persistence_id = entity.persistence_id), 0)
      ORDER BY following.sequence_number LIMIT 1)
  LIMIT 1; IF bare IS NOT NULL THEN
    RAISE foreign_key_violation USING MESSAGE = 'no snapshot would stand for the deleted events of ' || bare
    ; END IF; RETURN NULL; END $$;

CREATE TRIGGER deleted_events_have_snapshot AFTER UPDATE ON event_journal REFERENCING NEW TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_deletion_without_snapshot();

CREATE TRIGGER snapshot_of_deleted_events_stays AFTER DELETE ON snapshot REFERENCING OLD TABLE AS changed
  FOR EACH STATEMENT EXECUTE FUNCTION refuse_deletion_without_snapshot();
