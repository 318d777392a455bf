// Starts the index page, which reads the learner's progress at once.

import { startPage } from "./disk.js";

startPage(() => import("./index.js"));
