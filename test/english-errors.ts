/** Messages of errors are English in tests, as in the library. */

import { setWording } from "../src/errors/default-messages.ts";
import { worded } from "../src/locales/format-error.ts";

setWording(worded);
