const command = "zk-elect schema cluster";
const scenario = '{"zxids": [8, 8, 7], "leader": 2, "fail": [2]}';

/** The ends of the errors for an unknown field that is like no known one. */
export const scenarioAdvice = `a valid example is ${scenario}. For all fields, run: ${command}`;
export const chineseScenarioAdvice = `正确的写法例如 ${scenario}。要查看所有字段，请运行：${command}`;
