import { expect, test } from "vitest";
import { classifyAbort } from "../../../../../src/real-ensembles/diagnose/parse/startup-errors.ts";

test.each([
  ["ICMP Port Unreachable", "kdc"],
  ["Receive timed out", "kdc"],
  ["Cannot locate KDC", "kdc"],
  ["Connection refused (Connection refused)", "kdc"],
  ["No password provided", "jaas"],
  ["Checksum failed", "jaas"],
])("a login failure with %j is blamed on the KDC or on the JAAS file", (reason, problem) => {
  expect(classifyAbort(`javax.security.auth.login.LoginException: ${reason}`)).toBe(problem);
});
