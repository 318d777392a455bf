// Starts the index page, which reads the learner's progress at once.

import { startPage } from "./disk.js";

startPage(async () => {
  await import("./index.js");
  await import("./search-box.js"); // not earlier, because the list shows no results until the index has started
});
