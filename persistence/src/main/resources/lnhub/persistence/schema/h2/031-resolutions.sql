-- What became of each output of a force close, a line each: a closed channel has forgotten it.
ALTER TABLE channel_closing ADD COLUMN IF NOT EXISTS resolutions VARCHAR;
