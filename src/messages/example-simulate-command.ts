export const flagExample = "zk-elect simulate --servers 5 --zxid 8,8,8,7,7 --leader 3 --fail 3,5";
