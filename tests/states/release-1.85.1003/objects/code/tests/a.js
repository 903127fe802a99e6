code/tests/a.js
