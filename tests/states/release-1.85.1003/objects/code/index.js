code/index.js
