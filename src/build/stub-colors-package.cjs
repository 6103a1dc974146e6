// An empty replacement for @colors/colors, which cli-table3 imports but zk-elect never uses.
module.exports = {};
