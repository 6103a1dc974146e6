apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
  namespace: infra
spec:
  serviceName: zk-hs
  replicas: "5
  template:
    spec:
      containers:
        - image: example/zookeeper
          env:
            - name: ZOO_SERVERS
              value: server.1=zk-0.zk-hs.infra.svc.cluster.local:2888:3888;2181 server.2=zk-1.zk-hs.infra.svc.cluster.local:2888:3888;2181 server.3=zk-2.zk-hs.infra.svc.cluster.local:2888:3888;2181
