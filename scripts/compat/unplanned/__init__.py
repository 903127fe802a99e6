"""Edits that follow a change by hand of another value, and a test oracle for what may happen to that value."""
