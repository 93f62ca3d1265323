// Used by .ci/lint. Paths are relative to the repository root.
const js = require('@eslint/js');
const globals = require('globals');

// These files predate the linter. Do not add to the list.
const legacyFiles = [
  'samples/Comparison/Reporting/year.js',
  'samples/Comparison/Serving/wwwroot/controls.js',
  'samples/Comparison/Serving/wwwroot/lesson.js',
  'samples/Comparison/Serving/wwwroot/page.js',
  'samples/Comparison/Serving/wwwroot/phone.js',
  'samples/Comparison/Serving/wwwroot/plot.js',
  'samples/Comparison/Serving/wwwroot/request.js',
  'samples/Comparison/Serving/wwwroot/results.js',
  'samples/Comparison/Serving/wwwroot/seat.js',
  'samples/Comparison/Serving/wwwroot/words.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/announce.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/api.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/audit.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/candidates.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/commands.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/connection.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/dialog.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/dom.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/elections.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/fields.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/live.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/main.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/members.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/move.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/outlook.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/permissions.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/picture.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/policy.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/requests.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/times.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/toasts.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/view.js',
  'src/Failover.AspNetCore/Dashboard/wwwroot/js/words.js',
  'tests/Failover.BrowserTests/Scripts/problems.js',
];

module.exports = [
  { ignores: ['artifacts/', '**/bin/', '**/obj/', ...legacyFiles] },
  js.configs.recommended,
  { files: ['**/*.js', '**/*.mjs'], languageOptions: { globals: globals.browser } },
];
