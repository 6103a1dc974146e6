/** Makes error messages English in tests, as they are in the library. */

import { setErrorFormatter } from "../src/errors/input-error.ts";
import { formatErrorCode } from "../src/messages/format-error.ts";

setErrorFormatter(formatErrorCode);
