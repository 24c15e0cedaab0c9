import { inspect } from "node:util";
import { expect, test } from "vitest";
import { parseConnectionString } from "./connection-string.ts";
import { PostgresServer } from "./server.ts";

// test/integration/postgres/libpq.postgres.test.ts compares connections with psql. These tests do not connect.

test.for([
  ["postgres://fog:hunter2@db/recovery", "fog@db:5432/recovery"],
  ["postgresql://fog@a:1,[::1],c:3", "fog@a:1,[::1]:5432,c:3/fog"],
  ["postgres://fog@a,b/recovery?port=6432&password=hunter2", "fog@a:6432,b:6432/recovery"],
  ["postgres://f%40g:hunter2?#@%2Frun%2Fdb/a%2Fb", "f@g@/run/db:5432/a/b"],
  ["postgres://fog@db?ssl_min_protocol_version=tlsv1.3&ssl_max_protocol_version=", "fog@db:5432/fog"],
  ["postgres://ｆｏｇ:hunter2：＠@db/ｒ", "ｆｏｇ@db:5432/ｒ"],
  ["host=db user=fog password='hunter2 x' keepalives_count=3", "fog@db:5432/fog"],
  ["host=/cloudsql/a:b:c,::1 user=fog@a password=a=b;hunter2", "fog@a@/cloudsql/a:b:c:5432,[::1]:5432/fog@a"],
  ["host=db user=fog dbname='a;b=c' options=-cwork_mem=1 sslpassword=pwd=hunter2", "fog@db:5432/a;b=c"],
  ["postgres://a%3Ab:hunter2 ;=&@db_1/a%3Bb%20c", "a:b@db_1:5432/a;b c"],
] as const)("describes %s without its password", ([url, description]) => {
  const server = new PostgresServer(url, { env: {} });
  expect(server.description).toBe(description);
  expect(inspect(server, { depth: null })).not.toContain("hunter2");
});

test.for([
  ["postgres://fog:a@hunter2@db/recovery", 'unexpected "@"'],
  ["postgres://fog:1/hunter2@db/recovery", 'unexpected "@"'],
  ["postgres://fog:a@b/hunter2@db/recovery", 'unexpected "@"'],
  ["postgres://fog:a@b?hunter2=@db/recovery", "one of the parameters is not supported"],
  ["host=db password=a hunter2=b", "one of the parameters is not supported"],
  ["postgres://db?password=a&hunter2=b", "one of the parameters is not supported"],
  ["host=/run/db;user=fog;password=hunter2", "with spaces, not with semicolons"],
  ["Server=db; User Id=fog; Password=hunter2", "expected postgres://"],
  ["host=db user=fog;hunter2", "with spaces"],
  ["host=db dbname=fog,pass=hunter2", "with spaces"],
  ["host=db user= password=hunter2", "if it is empty"],
  ["host='/run/db;password=hunter2'", "contains a URL or a password"],
  ["host=db options=-cwork_mem=1;Pwd=hunter2", "contains a URL or a password"],
  ["host=db dbname=fog:hunter2@db", "contains a URL or a password"],
  ["host=db dbname=pg://db/hunter2", "contains a URL or a password"],
  ["host=db,fog:hunter2", "each host must be"],
  ["host=db user=fog:hunter2", "there is no password"],
  ["DATABASE_URL=postgres://fog:hunter2@db/recovery", "only the URL"],
  ["'postgres://fog:hunter2@db/recovery'", "only the URL"],
  ["dbname=postgresql://fog:hunter2@db/recovery", "only the URL"],
  ["postgres:///fog:hunter2@db/recovery", 'unexpected "@"'],
  ["postgres://fog/hunter2@db/recovery", 'unexpected "@"'],
  ["postgres://db:5432?password=a@hunter2", 'unexpected "@"'],
  ["postgres://db?password=a@hunter2", "unexpected separator"],
  ["postgres://db;pass=hunter2", "unexpected separator"],
  ["postgres://db/recovery&password=hunter2", "unexpected separator"],
  ["postgres://db/recovery\nhunter2", "unexpected separator"],
  ["postgres://db/fog:hunter2", "unexpected separator"],
  ["postgres://fog：hunter2@db/recovery", "there is no password"],
  ["postgres://fog%EF%BC%9Ahunter2@db/recovery", "there is no password"],
  ["host=db user=fog﹕hunter2", "there is no password"],
  ["postgres://fog/hunter2＠db", 'unexpected "@"'],
  ["postgres://db/recovery？pass＝hunter2", "unexpected separator"],
  ["host=db user=fog；hunter2", "with spaces"],
  ["host=db dbname='fog ｐａｓｓｗｏｒｄ＝hunter2'", "contains a URL or a password"],
  ["postgres://fog%3Ahunter2@db/recovery", "there is no password"],
  ["postgres://fog%3Ahunter2%40db/recovery", "contains a URL or a password"],
  ["postgres://db?sslrootcert=ca.pem%26password%3Dhunter2", "contains a URL or a password"],
  ["postgres://fog:hunter2%@db/recovery", "percent-encoding"],
  ["postgres://fog:hunter2/recovery", "port must be a number"],
  ["postgres://[::1/recovery", "IPv6"],
  ["mysql://fog:hunter2@db/recovery?a=b", "expected postgres://"],
  ["password=a hunter2", "expected postgres://"],
  ["postgres://db?require_auth=scram-sha-256", '"require_auth" is not supported'],
  ["postgres://db?service=fog", '"service" is not supported'],
  ["postgres://db?sslmode=no-verify", "sslmode must be one of disable, allow, prefer, require"],
  ["postgres://db?sslrootcert=system&sslmode=require", "requires sslmode=verify-full"],
  ["postgres://db?sslnegotiation=direct", "requires sslmode=require"],
  ["postgres://a,b?hostaddr=127.0.0.1", "one hostaddr for each of the 2 hosts"],
] as const)("rejects %s without quoting its password", ([url, problem]) => {
  const parse = () => new PostgresServer(url, { env: {} });
  expect(parse).toThrow(
    expect.objectContaining({ code: "InvalidUrl", message: expect.stringContaining(problem) }),
  );
  expect(parse).not.toThrow("hunter2");
});

test("rejects a variable that libpq would use to authenticate the server", () => {
  expect(() => new PostgresServer("postgres://db", { env: { PGREQUIREAUTH: "md5" } })).toThrow(
    "PGREQUIREAUTH",
  );
});

test.for(["PGHOST", "PGUSER", "PGDATABASE"])("rejects a connection string in %s", (variable) => {
  const parse = () => new PostgresServer("postgres://", { env: { [variable]: "postgres://fog:hunter2@db" } });
  expect(parse).toThrow("contains a URL or a password");
  expect(parse).not.toThrow("hunter2");
});

test("the parser returns no path that contains a password", () => {
  expect(() => parseConnectionString("sslkey='a password=hunter2'")).toThrow("contains a URL or a password");
});
