-- A standby cannot take over from a file.
SELECT 1;
