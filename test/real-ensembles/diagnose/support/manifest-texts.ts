export const headlessService = `apiVersion: v1
kind: Service
metadata:
  name: peers
spec:
  clusterIP: None
`;

export const podLines = (count: number) =>
  Array.from({ length: count }, (_, pod) => `server.${pod + 1}=zk-${pod}.peers:2888:3888;2181`);

export const configMap = (servers: number, name = "settings") => `apiVersion: v1
kind: ConfigMap
metadata:
  name: ${name}
data:
  zoo.cfg: |
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    ${podLines(servers).join("\n    ")}
`;

/** `rest` continues the container, and then the pod. */
export const statefulSet = (pods: number, rest: string, image = "zookeeper:3.9") => `apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: zk
spec:
  serviceName: peers
  replicas: ${pods}
  podManagementPolicy: Parallel
  template:
    spec:
      containers:
      - name: server
        image: ${image}
${rest}`;

export const startScript = `        command: [bash, -c, "export ZOO_MY_ID=$((\${HOSTNAME##*-}+1)); exec /docker-entrypoint.sh zkServer.sh start-foreground"]\n`;

export const mountedConfig = `${startScript}        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes:
      - name: conf
        configMap: {name: settings}
`;

export const listVariable = (servers: number) => `        env:
        - name: ZOO_SERVERS
          value: "${podLines(servers).join(" ")}"
`;

export const joinDocuments = (...documents: readonly string[]) => documents.join("---\n");
