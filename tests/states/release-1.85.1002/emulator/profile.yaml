extends: test
switches: { refs: strict }
