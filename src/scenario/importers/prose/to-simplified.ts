/** The two strings correspond character by character. They cover only what is needed to describe an election. */
const characters = {
  traditional:
    "務啟啓動節點機選舉領導觀從隨當潰斷網開關號臺個為爲與這誰麼麽後於們結獲勝發較續狀態還會時現員復連線離電壞掛數據權組寫餘順編紀輪過沒無請問幾樣給將讓並併達贊處協運轉進間隻兩叢報義總屬邏輯應變嗎誤殺陸舊檢測廣確該題僅場區損鏈層檔擔認設試響訊優級別來",
  simplified:
    "务启启动节点机选举领导观从随当溃断网开关号台个为为与这谁么么后于们结获胜发较续状态还会时现员复连线离电坏挂数据权组写余顺编纪轮过没无请问几样给将让并并达赞处协运转进间只两丛报义总属逻辑应变吗误杀陆旧检测广确该题仅场区损链层档担认设试响讯优级别来",
} as const;

const simplifiedByTraditional = new Map(
  [...characters.traditional].map((one, at) => [one, [...characters.simplified][at] ?? one]),
);
const traditionalPattern = new RegExp(`[${characters.traditional}]`, "gu");

/** The length does not change, so offsets stay valid. */
export function toSimplifiedChinese(text: string): string {
  return text.replace(traditionalPattern, (one) => simplifiedByTraditional.get(one) ?? one);
}
