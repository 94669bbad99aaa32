// The script of /play against the server, with as much of a document as it needs.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { url } from "./setup.js";

function element() {
  const append = (...more) => own.children.push(...more);
  const replaceChildren = (...all) => (own.children = all);
  const own = { value: "", dataset: {}, children: [], append, replaceChildren };
  Object.defineProperties(own, { firstChild: { get: () => own.children[0] }, lastChild: { get: () => own.children.at(-1) } });
  return own;
}

// Fills in the form and runs it, or does something else: the page's elements by their ids, and the headers that were sent.
async function run(fields, action = "run()", more = {}) {
  const [, script] = (await (await fetch(`${url}/play`)).text()).match(/<script>([^]*)<\/script>/);
  const page = {};
  const document = { getElementById: (id) => (page[id] ??= element()), createElement: element };
  for (const [id, value] of Object.entries({ user: "default", ...fields })) document.getElementById(id).value = value;
  let headers;
  const send = (path, request) => fetch(url + path, { ...request, headers: (headers = request.headers) });
  await runInNewContext(`${script}; ${action}`, { ...more, document, fetch: send, AbortController, TextEncoder, URLSearchParams, performance });
  return { page, headers };
}

test("the table shows nan, inf and long numbers as they are", async () => {
  const { page } = await run({ sql: "SELECT nan, -inf, toDecimal128('12345678901234567890.5', 1), 18446744073709551615, NULL" });
  const cells = page.table.children[1].children.map((cell) => cell.textContent);
  assert.deepEqual(cells, ["nan", "-inf", "12345678901234567890.5", "18446744073709551615", "NULL"]);
});

const rowsOf = (page) => Array.from(page.table.children.slice(1), (row) => row.children.map((cell) => cell.textContent));

test("the table shows maps in their order, totals and extremes", async () => {
  const sql = "SELECT map(5, 'x', 2, 'y') AS m, count() FROM numbers(3) GROUP BY m WITH TOTALS SETTINGS output_format_write_statistics = 0";
  assert.deepEqual(rowsOf((await run({ sql })).page).map((row) => row.slice(-2)), [["{5:'x',2:'y'}", "3"], ["3", "← totals"]]);
  const { page } = await run({ sql: "SELECT -0. AS z SETTINGS extremes = 1" });
  assert.deepEqual(rowsOf(page), [["-0"], ["-0", "← min"], ["-0", "← max"]]);
});

test("parameters arrive as they were typed", async () => {
  for (const [type, value] of [["String", "C:\\N"], ["Array(String)", "['it\\'s']"]]) {
    const { page } = await run({ sql: `SELECT {p:${type}}` }, "$('parameters').firstChild.lastChild.value = value; run()", { value });
    assert.deepEqual(rowsOf(page), [[value]]);
  }
});

test("Stop ends an INSERT, and Run does not send it twice", async () => {
  const ask = async (body) => (await fetch(url, { method: "POST", body })).text();
  const running = "SELECT count() FROM system.processes WHERE query_id LIKE 'play-%' AND query LIKE 'INSERT%'";
  const began = async () => {
    while ((await ask(running)) === "0\n");
  };
  const sql = "INSERT INTO FUNCTION null('n UInt64') SELECT number FROM system.numbers";
  const { page } = await run({ sql }, "Promise.all([run(), run(), began().then(stop)])", { began });
  assert.equal(page.status.textContent, "Stopped");
  assert.equal(await ask(running), "0\n");
});

test("SET says that it holds for nothing", async () => {
  assert.match((await run({ sql: "SET max_threads = 1" })).page.status.textContent, /^Without effect/);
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
