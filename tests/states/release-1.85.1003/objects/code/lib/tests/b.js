code/lib/tests/b.js
