"""Stand-ins for outside services and their files, for tests."""
