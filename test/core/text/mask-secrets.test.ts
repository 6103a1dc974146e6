import { expect, test } from "vitest";
import { createExcerptMasker, maskSecrets, maskSecretsIn } from "../../../src/core/text/mask-secrets.ts";

test.each([
  ["ssl.keyStore.password=two words", "ssl.keyStore.password=***"],
  ["ssl.keyStore.password two words\r\na=1", "ssl.keyStore.password ***\r\na=1"],
  ["ssl.keyStore.password=one\\\n  two\na=1", "ssl.keyStore.password=***\n  ***\na=1"],
  ["zoo.cfg:3:ssl.keyStore.password = two words", "zoo.cfg:3:ssl.keyStore.password = ***"],
  ["docker run -e ZOO_SERVER_PASSWORDS=a,b zookeeper", "docker run -e ZOO_SERVER_PASSWORDS=*** zookeeper"],
  ['docker run -e "DB_PASS=a b" -e A=1', 'docker run -e "DB_PASS=***" -e A=1'],
  ["run -e API_TOKEN='it'\\''s so' -e A=1", "run -e API_TOKEN='***' -e A=1"],
  ["java -Dzookeeper.x.superDigest=super:abc= Main", "java -Dzookeeper.x.superDigest=*** Main"],
  ["bad entry password=one, two: three", "bad entry password=***"],
  ["bad entry token: one, two: three", "bad entry token: ***"],
  ["env: { password: one, sid: 1 }", "env: { password: ***, sid: 1 }"],
  ["password=\npassword=a", "password=\npassword=***"],
  ["keytool -storepass abc -list", "keytool -storepass *** -list"],
  ['Server { user_bob="a \\" b" password="c"; };', 'Server { user_bob="***" password="***"; };'],
  ['required password="cut off he', 'required password="***'],
  ['{"secret":"a b","sid":1}', '{"secret":"***","sid":1}'],
  ['{"log":"x password=\\"a b\\" y"}', '{"log":"x password=\\"***\\" y"}'],
  [
    "- name: ZOO_PASSWORD\n  value: a b\n- name: A\n  value: c",
    "- name: ZOO_PASSWORD\n  value: ***\n- name: A\n  value: c",
  ],
  ["- name: TOKEN\n  value: |\n    one\n    two\n  a: 1", "- name: TOKEN\n  value: ***\n    ***\n    ***\n  a: 1"],
  ["- name: TOKEN\n  value: a --b c=d", "- name: TOKEN\n  value: ***"],
  ["- value: a b\n  name: ZOO_PASSWORD", "- value: ***\n  name: ZOO_PASSWORD"],
  [
    '[{"name":"TOKEN","value":"a"},{"name":"A","value":"c"}]',
    '[{"name":"TOKEN","value":"***"},{"name":"A","value":"c"}]',
  ],
  ["password: |\n  one\n  two\nservers: 3", "password: ***\n  ***\n  ***\nservers: 3"],
  ["<name>ssl.password</name><value>a b</value>", "<name>ssl.password</name><value>***</value>"],
  ["curl https://bob:abc@example.org/zk.log", "curl https://bob:***@example.org/zk.log"],
  ["curl -u bob:abc zk1:8080", "curl -u bob:*** zk1:8080"],
  ["addauth digest bob:abc", "addauth digest bob:***"],
  [`-e 'ZK_PASSWORD="a" b' zookeeper`, "-e 'ZK_PASSWORD=***' zookeeper"],
  ['--password "a" zk1', '--password "***" zk1'],
  ["curl -H 'Authorization: Bearer abc' zk1", "curl -H 'Authorization: ***' zk1"],
])("masks the secret in %j, also next to other lines, and masking again changes nothing", (text, masked) => {
  expect(maskSecrets(text)).toBe(masked);
  expect(maskSecrets(masked)).toBe(masked);
  const longLine = "x".repeat(200);
  expect(maskSecrets(`${text}\n${longLine}`)).toBe(`${masked}\n${longLine}`);
  expect(maskSecrets(`${longLine}\n${text}`)).toBe(`${longLine}\n${masked}`);
});

test.each([
  "ssl.keyStore.passwordPath=/etc/zk/pw",
  "ZOO_PASSWORD_FILE=/run/secrets/pw",
  "server.1=zk-secret:2888:3888",
  "Cannot read /etc/zk/secrets: Permission denied",
  "java.io.IOException: keystore password was incorrect",
  "No password found for user: bob",
  "Could not send the SASL token: javax.security.sasl.SaslException: no credentials",
  "- name: A\n  value: c\n- name: ZOO_PASSWORD\n  valueFrom: {}",
  "- value: a b\n  name: ZOO_MY_ID\n- name: TOKEN",
  "- name: A\n  value: c\n  name: ZOO_PASSWORD",
  "password was incorrect",
  "Setting ssl.keyStore.password is missing",
  "docker run -u 1000:1000 zookeeper",
  "passwords.txt:12",
])("leaves %j as it is", (text) => {
  expect(maskSecrets(text)).toBe(text);
});

test("masks the strings at any depth of plain data, and keeps its other values", () => {
  const data = (secret: string) => ({
    lines: [`token=${secret}`, { text: `pwd=${secret}` }],
    sid: 1,
    at: null,
    zxid: 1n,
  });
  expect(maskSecretsIn(data("abc"))).toEqual(data("***"));
});

test("a source without secrets needs no masker", () => {
  expect(createExcerptMasker("image: zookeeper\npassword:\n")).toBeUndefined();
});

test("every excerpt hides exactly its part of the secrets, from whichever place it is cut", () => {
  // Only the secrets have capitals.
  const source = "pwd=ABC\nsid=1\ntoken=DE\nport=2";
  const maskExcerpt = createExcerptMasker(source);
  for (let from = 0; from < source.length; from++) {
    const excerpts = [...source.slice(from)].map((_, index) => source.slice(from, from + index + 1));
    const expected = excerpts.map((excerpt) => excerpt.replace(/[A-Z]+/g, "***"));
    expect(excerpts.map((excerpt) => maskExcerpt?.(excerpt, from))).toEqual(expected);
  }
});

test.each([
  ["at the secret", "zookeeper", 10, "***"],
  ["before the secret", "zoo", 0, "***"],
  ["at the same text elsewhere", "zookeeper", 20, "zookeeper"],
  ["after its only place", "password: zookeeper", 20, "password: ***"],
  ["nowhere in the source", "the words of an error message", 0, "the words of an error message"],
])("finds an excerpt at or after its offset, or else before it: %s", (_, excerpt, offset, masked) => {
  expect(createExcerptMasker("password: zookeeper\nimage: zookeeper\n")?.(excerpt, offset)).toBe(masked);
});
