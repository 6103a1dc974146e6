// Times small commands, whose time is mostly the start of the program.
import { compareCommands, compareWithNode } from "../measure.mjs";

export function bench() {
  compareWithNode("simulate five-server-restart", ["simulate", "five-server-restart"], 31);
  compareWithNode("explain five-server-restart", ["explain", "five-server-restart"], 31);
  compareCommands("simulate --blank", ["simulate", "--blank"], ["simulate"], 31, "the key");
  for (const command of ["simulate", "explain"]) {
    const args = [command, "five-server-restart", "--lang"];
    compareCommands(`${command} five-server-restart --lang zh`, [...args, "zh"], [...args, "en"], 31, "English");
  }
}
