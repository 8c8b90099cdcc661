"""Released code that podlaw itself does not use. Only old names lead here."""
