linked/index.js
