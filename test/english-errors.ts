/** Messages of errors are English in tests, as in the library. */

import { setErrorFormatter } from "../src/errors/default-messages.ts";
import { formatErrorCode } from "../src/locales/format-error.ts";

setErrorFormatter(formatErrorCode);
