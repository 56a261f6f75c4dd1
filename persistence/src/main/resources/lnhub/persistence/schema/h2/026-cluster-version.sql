-- The cluster version that is committed: all that is stored or sent is readable by a release of that version.
CREATE TABLE IF NOT EXISTS hub_cluster (
  id INTEGER PRIMARY KEY CHECK (id = 1),
  version INTEGER NOT NULL
);
INSERT INTO hub_cluster (id, version) SELECT 1, 1 WHERE NOT EXISTS (SELECT 1 FROM hub_cluster);
-- The cluster version of the process's release, and its version and commit for the operator.
ALTER TABLE hub_process ADD COLUMN IF NOT EXISTS cluster_version INTEGER DEFAULT 1 NOT NULL;
ALTER TABLE hub_process ADD COLUMN IF NOT EXISTS build VARCHAR(255) DEFAULT '' NOT NULL;
