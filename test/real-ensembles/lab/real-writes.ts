/** The acknowledged writes at the end of the built-in resize scenarios. test/suites/real checks them on real servers. */
export const realWrites = {
  "grow-badly": [
    "step 3, 1:1-1:3 from leader S2: on S1 to S5",
    "step 7, 1:4 from leader S2: lost",
    "step 8, 2:1 from leader S3: on S1 to S5",
  ],
  "grow-leader-crashes": [
    "step 3, 1:1-1:3 from leader S2: on S1 to S5",
    "step 10, 2:1 from leader S2: on S1 and S2, but missing on S3, S4 and S5",
    "step 11, 2:1 from leader S5: on S3, S4 and S5, but missing on S1 and S2",
  ],
  "grow-one-at-a-time": [
    "step 3, 1:1-1:3 from leader S2: on S1 to S5",
    "step 11, 2:1 from leader S4: on S1 to S5",
    "step 21, 3:1 from leader S5: on S1 to S5",
  ],
};
