// The script of /play against the server, with as much of a document as it needs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { url } from "./setup.js";

function element() {
  const append = (...more) => own.children.push(...more);
  const replaceChildren = (...all) => (own.children = all);
  const own = { value: "", children: [], append, replaceChildren };
  return own;
}

// Fills in the form and runs it: the page's elements by their ids, and the headers that were sent.
async function run(fields) {
  const [, script] = (await (await fetch(`${url}/play`)).text()).match(/<script>([^]*)<\/script>/);
  const page = {};
  const document = { getElementById: (id) => (page[id] ??= element()), createElement: element };
  for (const [id, value] of Object.entries({ user: "default", ...fields })) document.getElementById(id).value = value;
  let headers;
  const send = (path, request) => fetch(url + path, { ...request, headers: (headers = request.headers) });
  await runInNewContext(`${script}; run()`, { document, fetch: send, AbortController, TextEncoder, URLSearchParams, performance });
  return { page, headers };
}

test("the table shows nan, inf and long numbers as they are", async () => {
  const { page } = await run({ sql: "SELECT nan, -inf, toDecimal128('12345678901234567890.5', 1), 18446744073709551615, NULL" });
  const cells = page.table.children[1].children.map((cell) => cell.textContent);
  assert.deepEqual(cells, ["nan", "-inf", "12345678901234567890.5", "18446744073709551615", "NULL"]);
});

test("a format that was chosen has its own defaults", async () => {
  const { page } = await run({ sql: "SELECT nan AS n, toDecimal32(1.5, 1) AS d", format: "JSONEachRow" });
  assert.equal(page.text.textContent, '{"n":null,"d":1.5}\n');
});

test("name and password are sent as UTF-8", async () => {
  const { page, headers } = await run({ sql: "SELECT 1", user: "Юля", password: "pä€" });
  assert.equal(Buffer.from(headers["X-ClickHouse-Key"], "latin1").toString(), "pä€");
  assert.match(page.error.textContent, /^Code: 516\..*Юля/);
});
