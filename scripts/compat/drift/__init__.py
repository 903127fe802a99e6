"""Changes by hand to resources that were recorded from AWS, and a test oracle for their detection and repair."""
