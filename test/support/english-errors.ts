/** Makes error messages English in tests, as they are in the library. */

import { setErrorFormatter } from "../../src/core/errors/input-error.ts";
import { formatErrorCode } from "../../src/core/messages/format-error.ts";

setErrorFormatter(formatErrorCode);
