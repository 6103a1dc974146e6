import { translateGlibcMessages } from "./glibc.ts";

/** Chinese messages of glibc, bash, coreutils and the JDK, each with its English original. */
const chineseMessages: readonly (readonly [RegExp, string])[] = [
  [/拒绝连接|连接被拒绝|連線被拒絕?|拒絕連線/g, "Connection refused"],
  [/没有到主机的路由|沒有(?:到|通往)主機的(?:路由|路徑)/g, "No route to host"],
  [/连接超时|連線逾時|連接逾時/g, "Connection timed out"],
  [/地址已在使用|[地位]址已(?:被|在)使用中?/g, "Address already in use"],
  [/无法指定被请求的地址|無法指定[所被]?要?求的位址/g, "Cannot assign requested address"],
  [/连接被对[方端]重[设置]|連線被對方重設/g, "Connection reset by peer"],
  [/断开的管道|管線損壞|斷開的管線/g, "Broken pipe"],
  [/网络不可达|無法連接網路|網路無法到達/g, "Network is unreachable"],
  [/设备上没有空间|[裝设設]备?置?上[已沒没][無有]?剩?餘?空間/g, "No space left on device"],
  [/只读文件系统|唯讀檔案系統/g, "Read-only file system"],
  [/权限不够|拒絕不符權限的操作/g, "Permission denied"],
  [/没有那个文件或目录|沒有此一檔案或目錄/g, "No such file or directory"],
  [/打开的文件过多|開啟太多檔案/g, "Too many open files"],
  [/无法分配内存|無法配置記憶體/g, "Cannot allocate memory"],
  [
    /以一种访问权限不允许的方式做了一个访问套接字的尝试|嘗試存取通訊端被拒絕，因為存取權限不足|嘗試以存取權限不允許的方式存取通訊端/g,
    "An attempt was made to access a socket in a way forbidden by its access permissions",
  ],
  [/未知的名称或服务|未知的名稱或服務/g, "Name or service not known"],
  [/域名解析(?:暂时失败|出现暂时性错误)|名稱解析暫時失敗/g, "Temporary failure in name resolution"],
  [/不允许的操作|此項操作並不被允許|操作不允許/g, "Operation not permitted"],
  [/是一个目录|是一個目錄/g, "Is a directory"],
  [/[:：] ?(?:第 ?(\d+) ?行|行 ?(\d+))[:：] ?/g, ": line $1$2: "],
  [/未预期的(?:记号|符号)/g, "syntax error near unexpected token"],
  [/未找到命令|找不到命令|命令未找到|找不到指令/g, "command not found"],
  [/不是内部或外部命令[，,] ?也不是可运行的程序/g, "is not recognized as an internal or external command"],
  [
    /文件名、目录名或卷标语法不正确|檔案名稱、目錄名稱或磁碟區標籤語法錯誤/g,
    "The filename, directory name, or volume label syntax is incorrect",
  ],
  [/系统找不到指定的路径|系統找不到指定的路徑/g, "The system cannot find the path specified"],
  [/系统找不到指定的文件|系統找不到指定的檔案/g, "The system cannot find the file specified"],
  [/无法运行命令 ?|無法執行(?:命令|指令) ?/g, "failed to run command "],
  [/无法创建目录 ?|無法建立目錄 ?/g, "cannot create directory "],
  [/代理抛出异常错误/g, "Exception thrown by the agent "],
];

/** Chinese shell errors to search logs for, as strings of raw UTF-8 and GBK bytes. */
export const shellErrorKeywords: readonly string[] = [
  ...["没有那个文件或目录", "权限不够", "未找到命令", "不是内部或外部命令", "未预期的记号", "未预期的符号"].map(
    (text) => String.fromCharCode(...new TextEncoder().encode(text)),
  ),
  ...[
    "c3bbd3d0c4c7b8f6cec4bcfebbf2c4bfc2bc",
    "c8a8cfdeb2bbb9bb",
    "ceb4d5d2b5bdc3fcc1ee",
    "b2bbcac7c4dab2bfbbf2cde2b2bfc3fcc1ee",
  ].map((hex) => hex.replace(/../g, (byte) => String.fromCharCode(Number.parseInt(byte, 16)))),
];

/** The AM and PM markers in a java.util.logging timestamp such as "十一月 22, 2026 9:57:40 上午". */
const dayPeriodMarkers: readonly (readonly [RegExp, string])[] = [
  [/(?<=\d:\d\d:\d\d )上午/, "AM"],
  [/(?<=\d:\d\d:\d\d )下午/, "PM"],
];
const chineseMonth = /(?<= |^)(?:(\d{1,2})|([一二三四五六七八九])|十([一二]?))月 (?=\d{1,2}, \d{4} \d)/;
const monthNames = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" ");

function translateMonth(text: string): string {
  return text.replace(chineseMonth, (shown, digits?: string, ones?: string, overTen?: string) => {
    const month = digits ? Number(digits) : ones ? chineseDigitValue(ones) : 10 + chineseDigitValue(overTen ?? "");
    return monthNames[month - 1] ? `${monthNames[month - 1]} ` : shown;
  });
}

function chineseDigitValue(digit: string): number {
  return digit === "" ? 0 : "一二三四五六七八九".indexOf(digit) + 1;
}

/** Used when an exception's message is in a language that we cannot translate. */
const defaultMessageByException: Readonly<Record<string, string>> = {
  "java.net.ConnectException": "Connection refused",
  "java.net.NoRouteToHostException": "No route to host",
  "java.net.BindException": "Address already in use",
};

/** Needed only for lines that are not all ASCII. */
export function translateOsMessages(text: string): string {
  const translated = [...chineseMessages, ...dayPeriodMarkers].reduce(
    (all, [pattern, english]) => all.replace(pattern, english),
    translateMonth(translateGlibcMessages(text)),
  );
  const [, name = "", rest = ""] = /(java\.net\.\w+Exception): (.*)$/.exec(translated) ?? [];
  const defaultMessage = defaultMessageByException[name];
  // Keep a message that already contains a known English phrase.
  if (
    defaultMessage === undefined ||
    /refused|timed out|route|in use|assign|reset|unreachable|denied|forbidden/i.test(rest)
  )
    return translated;
  return translated.replace(rest, defaultMessage);
}
