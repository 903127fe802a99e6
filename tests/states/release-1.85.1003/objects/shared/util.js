shared/util.js
