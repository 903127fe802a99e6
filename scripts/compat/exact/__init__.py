"""Compares two provider binaries exactly, for compare_binaries.py.

`sweeps` runs a sweep while `capture` writes its `calls`, and `cache` keeps those recordings. They are raw: only the
comparison applies `normalize`, after which `differences` finds what differs and `report` groups it.
`lists` is a sweep that only this comparison runs.
"""
