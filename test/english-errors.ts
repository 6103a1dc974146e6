/** Messages of errors are English in tests, as in the library. */

import { setErrorFormatter } from "../src/errors/default-error-formatter.ts";
import { formatErrorCode } from "../src/locales/format-error.ts";

setErrorFormatter(formatErrorCode);
