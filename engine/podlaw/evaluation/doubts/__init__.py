"""Warns about mistakes in the input, and says what is not checked. Start at :mod:`.unread_input`."""
