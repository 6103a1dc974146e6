servers:
  - { sid: 1, epoch: 2, history: [["1:1", "1:8"], ["2:1", "2:5"]] }
  - { sid: 2, epoch: 1, history: [["1:1", "1:9"]] }
  - { sid: 3, epoch: 1, history: [["1:1", "1:4"]], damaged: true }
steps:
  - start: [1, 2, 3]
