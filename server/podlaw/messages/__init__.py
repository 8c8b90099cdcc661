"""Converts the messages of the API to requests of the engine, and its answers to messages."""
