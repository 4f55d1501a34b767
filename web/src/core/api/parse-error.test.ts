import assert from "node:assert/strict";
import test from "node:test";
import { parseApiError } from "./parse-error";

test("a refusal tells what is wrong with each field", () => {
  const errors = {
    username: { _errors: [{ code: "USERNAME_ALREADY_TAKEN", message: "Taken" }] },
    embeds: { 0: { title: { _errors: [{ code: "BASE_TYPE_BAD_LENGTH", message: "Long" }] } } },
  };
  const error = parseApiError(400, JSON.stringify({ message: "Invalid Form Body", code: 50035, errors }), null);
  assert.deepEqual([error.status, error.code, error.message], [400, 50035, "Invalid Form Body"]);
  assert.deepEqual(error.fields, {
    username: { code: "USERNAME_ALREADY_TAKEN", message: "Taken" },
    "embeds.0.title": { code: "BASE_TYPE_BAD_LENGTH", message: "Long" },
  });
});

test("whatever a proxy answers, the error is typed", () => {
  for (const body of ["<html>", "", "null", "[]", '{"errors":{"a":{"_errors":[]}}}', '{"errors":7,"code":"x"}']) {
    const error = parseApiError(502, body, "3");
    assert.deepEqual([error.status, error.code, error.message, error.retryAfter], [502, 0, "HTTP 502", 3]);
  }
  assert.equal(parseApiError(429, '{"retry_after":0.5}', "1").retryAfter, 0.5);
  assert.equal(parseApiError(404, "{}", null).retryAfter, undefined);
});
