const sentence = /(?:\S+\s+){4}\S|\p{Script=Han}{3}.*[，。？、,?]/u;
const otherLine = /[{}[\]\\]|\/\w|\.[a-z]{2,4}$/;

/** Returns true if a line has enough words to be a sentence, and is not a name, a setting or a path. */
export function isSentence(text: string): boolean {
  return text.split("\n", 100).some((line) => sentence.test(line) && !otherLine.test(line));
}
