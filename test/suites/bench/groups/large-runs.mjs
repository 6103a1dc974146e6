// Times commands that simulate many runs or large ensembles.
import { compareCommands, compareWithNode } from "../measure.mjs";

export function bench() {
  compareWithNode("compare five-server-restart --runs 1000", ["compare", "five-server-restart", "--runs", "1000"], 3);
  compareWithNode("simulate --servers 101, tables", ["simulate", "--servers", "101"], 7);
  compareWithNode("simulate --servers 1001, tables", ["simulate", "--servers", "1001"], 3);
  compareCommands("explain --servers 1001", ["explain", "--servers", "1001"], ["simulate", "--servers", "1001"], 3);
}
