import type { HelpTopics } from "./help-topics.en.ts";

export const messages: HelpTopics = {
  scenario: [
    `场景是一个 YAML 或 JSON 文件，没写的字段取默认值。

servers: 5              # 或 [{ sid: 1, zxid: 8 }, { sid: 2, role: observer }]
leader: 5               # 起初的 Leader；不写则全部同时启动
steps:                  # 每一步进行到集群稳定为止
  - start: [1, 2]       # 两台同时启动；依次启动则每台写一步
  - fail: [5]           # 宕机，也可写 stop；角色：leader、follower、all
  - write: 2            # 提交两个事务
  - restart: [5]        # 重新启动；"restart: leader" 重启原 Leader
  - pause: [4]          # 进程暂停，连接不断开
  - resume: [4]         # 恢复运行
  - partition: [[1, 2], [3, 4, 5]]
    for: 100            # 这一步只运行 100 ms，不等集群稳定
  - heal: true          # 网络恢复
expect: { leader: 5 }   # 结果不符时退出码为 1
`,
    [
      ["zk-elect simulate mine.yaml", "运行"],
      ["zk-elect scenarios late-joiner > mine.yaml", "从一个例子开始改"],
      ["zk-elect schema cluster", "全部字段"],
    ],
  ],
  json: [
    `--json 输出供程序使用的内容。

simulate 和 trace 输出 trace：每行一个 JSON 对象。第一行描述集群，最后一行是
结果，中间是各个事件，t 是以 ms 计的时间。zxid 是 "0x100000008" 这样的字符串。
`,
    [
      ["zk-elect simulate --json | jq -r .type | sort | uniq -c", "统计各类事件"],
      ["zk-elect simulate --json | zk-elect explain", "解释一份 trace"],
      ["zk-elect schema trace", "全部字段"],
    ],
    `如果要的是选举表，即每一轮中每台服务器的选票：
`,
    [
      ["zk-elect simulate --format document", "table 和 trace 也可以"],
      ["zk-elect schema election-table", "全部字段"],
    ],
    `其他命令输出一个 JSON 文档。新脚本建议使用 --format document，
它总是带有 type 和 version 字段。有些命令的 --json 会省略它们。
`,
    [["zk-elect schema", "列出全部格式"]],
  ],
  "exit-codes": [
    `0  完成，预期全部成立
1  完成，但结论是否定的：预期不成立，或发现了问题
2  用法或输入有误；标准错误输出指明位置
3  zk-elect 自身的错误
4  无法判断：证据不足，或搜索不完整
`,
  ],
};
