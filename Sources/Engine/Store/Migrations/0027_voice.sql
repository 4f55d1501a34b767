-- Voice.
SELECT 1;
