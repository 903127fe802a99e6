single.js
