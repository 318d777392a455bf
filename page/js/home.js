// Starts the index page, which reads the learner's progress at once.

import { storageReady } from "./disk.js";

storageReady().then(() => import("./index.js"));
