"""Edits of resources that were recorded from AWS, and a test oracle for the models that they produce."""
