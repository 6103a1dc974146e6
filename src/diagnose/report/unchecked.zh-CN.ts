import type { Unevaluated } from "../../formats/containers/docker-entrypoint-config.ts";
import { list } from "../../messages/grammar.zh-CN.ts";
import { groupBy } from "../../trace/lists.ts";

const phrases: Record<Unevaluated["kind"], (names: string) => string> = {
  variable: (names) => `变量 ${names} 的值`,
  file: (names) => `文件 ${names} 的内容`,
  config: (names) => `挂载到 ${names} 的配置`,
  image: (names) => `未知镜像 ${names} 的行为`,
  script: (names) => `${names} 的容器定义（例如自定义的启动命令）`,
};

export function describeUnchecked(all: readonly Unevaluated[]): string {
  const parts = groupBy(all, ({ kind }) => kind).map((group) =>
    phrases[group[0].kind](list(group.map(({ name }) => name))),
  );
  return `未检查取决于以下内容的设置：${parts.join("；")}。`;
}
