import { dirname } from "node:path";

/** The tests in these folders cross their subfolders: a test of the table's notes also checks its rows. */
const sharedFolders = ["test/core/views", "test/core/importers", "test/teaching"];

export const isWithin = (file, path) => file === path || file.startsWith(`${path}/`);

/** The nearest first. test/ follows the tree of src/, and a folder without tests is tested by those of its parent. */
export function findTestFolders(sourceFile, quickTests) {
  let folder = dirname(sourceFile).replace("src", "test");
  while (!quickTests.some((file) => isWithin(file, folder))) folder = dirname(folder);
  return [folder, ...sharedFolders.filter((shared) => folder.startsWith(`${shared}/`))];
}
