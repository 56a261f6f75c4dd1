-- The previous release neither reads nor writes it.
ALTER TABLE fee_peer DROP COLUMN IF EXISTS refused_msat;
